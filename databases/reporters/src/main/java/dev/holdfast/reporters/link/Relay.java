package dev.holdfast.reporters.link;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Passes one connection on loopback on to a member. So a client that opens its own sockets is held
 * to the limits of the round, and ends with it.
 */
final class Relay implements Closeable {

    private final Socket member;
    private final ServerSocket listener;

    /** Takes over a socket that is connected. */
    Relay(Socket member) throws IOException {
        this.member = member;
        this.listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::pass);
    }

    /** Where the client connects. The name is for TLS, and is not looked up. */
    InetSocketAddress address(String name) throws IOException {
        return new InetSocketAddress(
                InetAddress.getByAddress(name, listener.getInetAddress().getAddress()),
                listener.getLocalPort());
    }

    private void pass() {
        try (member;
                listener;
                Socket client = listener.accept()) {
            listener.close();
            client.setTcpNoDelay(true);
            Thread.startVirtualThread(() -> send(client));
            member.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException _) {
            // The client sees that its connection ends.
        }
    }

    private void send(Socket client) {
        try (member) {
            client.getInputStream().transferTo(member.getOutputStream());
        } catch (IOException _) {
            // Either side has left.
        }
    }

    @Override
    public void close() throws IOException {
        try (member) {
            listener.close();
        }
    }
}
