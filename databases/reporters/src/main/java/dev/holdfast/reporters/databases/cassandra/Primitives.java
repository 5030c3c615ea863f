package dev.holdfast.reporters.databases.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.protocol.internal.PrimitiveCodec;
import java.net.InetAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The primitive types of version 4 of the native protocol, on buffers of the heap. Addresses are
 * only in events, and checksums in version 5; a reply that has them is refused.
 */
final class Primitives implements PrimitiveCodec<ByteBuffer> {
    /** Above all flags and error codes. */
    private static final int SMALL = 1 << 16;

    @Override
    public ByteBuffer allocate(int size) {
        return ByteBuffer.allocate(size);
    }

    @Override
    public void release(ByteBuffer buffer) {}

    @Override
    public int sizeOf(ByteBuffer buffer) {
        return buffer.remaining();
    }

    @Override
    public void markReaderIndex(ByteBuffer source) {
        source.mark();
    }

    @Override
    public void resetReaderIndex(ByteBuffer source) {
        source.reset();
    }

    @Override
    public byte readByte(ByteBuffer source) {
        return source.get();
    }

    /** The library allocates for as many rows and columns as a reply claims. */
    @Override
    public int readInt(ByteBuffer source) {
        int number = source.getInt();
        if (number > Math.max(SMALL, source.remaining())) {
            throw new BufferUnderflowException();
        }
        return number;
    }

    @Override
    public int readInt(ByteBuffer source, int offset) {
        return source.getInt(source.position() + offset);
    }

    @Override
    public long readLong(ByteBuffer source) {
        return source.getLong();
    }

    @Override
    public int readUnsignedShort(ByteBuffer source) {
        return Short.toUnsignedInt(source.getShort());
    }

    @Override
    public @Nullable ByteBuffer readBytes(ByteBuffer source) {
        int size = readInt(source);
        return size < 0 ? null : readRetainedSlice(source, size);
    }

    @Override
    public ByteBuffer readRetainedSlice(ByteBuffer source, int size) {
        ByteBuffer slice = source.slice(source.position(), size);
        source.position(source.position() + size);
        return slice;
    }

    @Override
    public byte[] readShortBytes(ByteBuffer source) {
        byte[] bytes = new byte[readUnsignedShort(source)];
        source.get(bytes);
        return bytes;
    }

    @Override
    public String readString(ByteBuffer source) {
        return new String(readShortBytes(source), UTF_8);
    }

    @Override
    public String readLongString(ByteBuffer source) {
        return UTF_8.decode(readRetainedSlice(source, readInt(source))).toString();
    }

    @Override
    public void writeByte(byte value, ByteBuffer to) {
        to.put(value);
    }

    @Override
    public void writeInt(int value, ByteBuffer to) {
        to.putInt(value);
    }

    @Override
    public void writeLong(long value, ByteBuffer to) {
        to.putLong(value);
    }

    @Override
    public void writeUnsignedShort(int value, ByteBuffer to) {
        to.putShort((short) value);
    }

    @Override
    public void writeString(String text, ByteBuffer to) {
        writeShortBytes(text.getBytes(UTF_8), to);
    }

    @Override
    public void writeLongString(String text, ByteBuffer to) {
        writeBytes(text.getBytes(UTF_8), to);
    }

    @Override
    public void writeBytes(ByteBuffer bytes, ByteBuffer to) {
        to.putInt(bytes.remaining()).put(bytes.duplicate());
    }

    @Override
    public void writeBytes(byte[] bytes, ByteBuffer to) {
        to.putInt(bytes.length).put(bytes);
    }

    @Override
    public void writeShortBytes(byte[] bytes, ByteBuffer to) {
        to.putShort((short) bytes.length).put(bytes);
    }

    @Override
    public ByteBuffer concat(ByteBuffer left, ByteBuffer right) {
        throw new UnsupportedOperationException("compression");
    }

    @Override
    public void updateCrc(ByteBuffer source, CRC32 crc) {
        throw new UnsupportedOperationException("checksums");
    }

    @Override
    public InetAddress readInetAddr(ByteBuffer source) {
        throw new UnsupportedOperationException("addresses");
    }

    @Override
    public void writeInetAddr(InetAddress address, ByteBuffer to) {
        throw new UnsupportedOperationException("addresses");
    }
}
