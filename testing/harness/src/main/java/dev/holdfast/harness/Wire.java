package dev.holdfast.harness;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A connection to a port of 127.0.0.1 on which a test says exactly the bytes it wants. */
public final class Wire implements AutoCloseable {
    private final Socket socket;

    /** Connects; a read that waits longer than 30 s fails. */
    public Wire(int port) throws IOException {
        this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
        this.socket.setSoTimeout(30_000);
    }

    /** A request with a body in ASCII. */
    public static String post(String path, String body) {
        return "POST "
                + path
                + " HTTP/1.1\r\nHost: x\r\nContent-Length: "
                + body.length()
                + "\r\n\r\n"
                + body;
    }

    /** Sends text in UTF-8. */
    public Wire say(String text) throws IOException {
        return say(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends bytes. */
    public Wire say(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        socket.getOutputStream().flush();
        return this;
    }

    /** The head of one answer. */
    public String head() throws IOException {
        InputStream in = socket.getInputStream();
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.UTF_8).endsWith("\r\n\r\n")) {
            int b = in.read();
            if (b < 0) {
                throw new IOException("closed after: " + head.toString(StandardCharsets.UTF_8));
            }
            head.write(b);
        }
        return head.toString(StandardCharsets.UTF_8);
    }

    /** One answer: head and body, by its Content-Length. */
    public String answer() throws IOException {
        String text = head();
        @Nullable String length = null;
        for (String line : text.lines().toList()) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                length = line.substring(15).trim();
            }
        }
        if (length == null) {
            throw new IOException("no Content-Length: " + text);
        }
        return text
                + new String(
                        socket.getInputStream().readNBytes(Integer.parseInt(length)),
                        StandardCharsets.UTF_8);
    }

    /** All that comes until the other side closes. */
    public String untilClosed() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Whether the other side closes within the socket's time limit, without another byte. */
    public boolean closes() throws IOException {
        return socket.getInputStream().read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
