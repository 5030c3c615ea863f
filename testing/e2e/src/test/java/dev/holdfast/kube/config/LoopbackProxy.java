package dev.holdfast.kube.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/**
 * A proxy for HTTP CONNECT and SOCKS5. Whatever name is asked for, it connects to one port on
 * loopback, so it looks up nothing.
 */
final class LoopbackProxy implements AutoCloseable {
    private static final int SOCKS = 5;

    private final ServerSocket listener;
    private final int target;
    private final String login;
    private final List<String> tunnels = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    /**
     * @param login {@code USER:PASSWORD}; empty: everybody may
     */
    LoopbackProxy(ServerSocketFactory factory, int target, String login) throws IOException {
        this.listener = factory.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        this.target = target;
        this.login = login;
        Thread.startVirtualThread(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** The {@code HOST:PORT} of the tunnels that were opened since the last call. */
    List<String> takeTunnels() {
        List<String> taken = tunnels.stream().distinct().toList();
        tunnels.clear();
        return taken;
    }

    /** Ends the connections that are open. */
    void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException _) {
            // Closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            if (in.read() == SOCKS ? socks(in, out) : connect(in, out)) {
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                Thread.startVirtualThread(() -> copy(server, client));
                copy(client, server);
            }
        } catch (IOException _) {
            // The client has gone.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has gone.
        }
    }

    private boolean connect(DataInputStream in, OutputStream out) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        String basic = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
        if (!login.isEmpty() && head.indexOf(basic + "\r\n") < 0) {
            out.write(
                    "HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 0\r\n\r\n"
                            .getBytes(UTF_8));
            return false;
        }
        tunnels.add(head.toString().split(" ", -1)[1]);
        out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
        return true;
    }

    /** RFC 1928 and RFC 1929, for a host name. */
    private boolean socks(DataInputStream in, OutputStream out) throws IOException {
        in.skipNBytes(in.readUnsignedByte());
        out.write(new byte[] {SOCKS, (byte) (login.isEmpty() ? 0 : 2)});
        if (!login.isEmpty()) {
            in.skipNBytes(1);
            boolean known = login.equals(text(in) + ":" + text(in));
            out.write(new byte[] {1, (byte) (known ? 0 : 1)});
            if (!known) {
                return false;
            }
        }
        in.skipNBytes(4);
        tunnels.add(text(in) + ":" + in.readUnsignedShort());
        out.write(new byte[] {SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return true;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readUnsignedByte()), UTF_8);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
