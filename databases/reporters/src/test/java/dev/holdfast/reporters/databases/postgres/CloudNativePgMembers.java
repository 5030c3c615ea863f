package dev.holdfast.reporters.databases.postgres;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import java.io.IOException;

/**
 * Asynchronous PostgreSQL as the reporter of CloudNativePG sees it. Patroni does the operator's
 * failovers. An instance is Ready while it accepts connections.
 */
final class CloudNativePgMembers extends PatroniMembers {
    private final InstanceManagers managers = new InstanceManagers();

    CloudNativePgMembers(String network) {
        super(network);
    }

    @Override
    public void start() throws IOException {
        super.start();
        managers.start(cluster);
    }

    @Override
    public Asked ask(Layout pods) {
        return Asked.by("cloudnative-pg", pods);
    }

    @Override
    public boolean passesProbe(String pod) throws IOException {
        return cluster.sql(pod, "select 1").equals("1");
    }

    @Override
    public void close() {
        managers.close();
        super.close();
    }
}
