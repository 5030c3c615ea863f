package dev.holdfast.reporters.link;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;

/** A socket that uses no proxy, and whose input counts for the round. */
final class CountedSocket extends Socket {
    /** A driver makes objects of what it reads: about so many more bytes for each one. */
    private static final long INFLATION = 7;

    private final RoundAllowance allowance;

    CountedSocket(RoundAllowance allowance) {
        super(Proxy.NO_PROXY);
        this.allowance = allowance;
    }

    private void count(int bytes) throws IOException {
        allowance.receive(bytes);
        allowance.hold(INFLATION * bytes);
    }

    @Override
    public InputStream getInputStream() throws IOException {
        InputStream in = super.getInputStream();
        return new InputStream() {
            @Override
            public int read() throws IOException {
                int read = in.read();
                count(read < 0 ? 0 : 1);
                return read;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int read = in.read(into, offset, length);
                count(Math.max(0, read));
                return read;
            }

            @Override
            public int available() throws IOException {
                return in.available();
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }
}
