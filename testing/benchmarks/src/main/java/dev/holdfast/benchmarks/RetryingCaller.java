package dev.holdfast.benchmarks;

import java.io.IOException;

/**
 * Repeats a call that the service refuses with 503, as after a long collection. The service may
 * close the connection then, so the call goes over a new one.
 */
final class RetryingCaller implements Caller {
    private static final int MOST_TRIES = 5;

    /** Opens a connection. */
    interface Connector {
        Caller connect() throws IOException;
    }

    private final Connector connector;
    private Caller connection;
    private int refused;

    RetryingCaller(Connector connector) throws IOException {
        this.connector = connector;
        this.connection = connector.connect();
    }

    @Override
    public byte[] post(String path, byte[] body) throws IOException {
        for (int tries = 1; tries < MOST_TRIES; tries++) {
            try {
                return connection.post(path, body);
            } catch (Unavailable _) {
                refused++;
                connection.close();
                connection = connector.connect();
            }
        }
        return connection.post(path, body);
    }

    int refused() {
        return refused;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
