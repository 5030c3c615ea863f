package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.util.List;

/** A group of MySQL with one primary. As with Oracle's operator, a member is Ready while ONLINE. */
final class GroupMembers extends MySqlMembers<GroupServers> {
    GroupMembers() {
        super(new GroupServers(), "SET group_replication_consistency = 'BEFORE'");
    }

    @Override
    public void start() throws IOException {
        servers.start();
    }

    private List<String> own(String pod, String column) throws IOException {
        return sql(
                pod,
                "SELECT %s FROM performance_schema.replication_group_members WHERE MEMBER_ID = @@server_uuid"
                        .formatted(column));
    }

    @Override
    public boolean leads(String pod) throws IOException {
        return own(pod, "MEMBER_ROLE").contains("PRIMARY");
    }

    @Override
    public boolean passesProbe(String pod) throws IOException {
        return own(pod, "MEMBER_STATE").contains("ONLINE");
    }

    @Override
    public Fault lag(String pod, String leader) throws IOException {
        return servers.hold(pod, "LOCK TABLES shop.items READ")::close;
    }

    /** The member joins the group only with {@link #join}. */
    @Override
    public Fault startEmpty(String pod, String leader) {
        servers.initialize(pod);
        processes().restart(pod);
        Wait.until(pod + " answers", () -> !sql(pod, "SELECT 1").isEmpty());
        return Fault.NONE;
    }

    @Override
    public void join(String pod) throws IOException {
        List<String> state = own(pod, "MEMBER_STATE");
        if (!state.contains("ONLINE") && !state.contains("RECOVERING")) {
            servers.sql(
                    pod,
                    "STOP GROUP_REPLICATION; START GROUP_REPLICATION USER = 'test', PASSWORD = 'test'");
        }
    }
}
