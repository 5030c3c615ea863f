package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A hosts file for each Service with an address, from which the DNS of real nodes answers. */
record ServiceNames(Path directory) implements ResourceEventHandler<Service> {
    ServiceNames {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + directory, e);
        }
    }

    /** Until the client is closed. */
    void follow(KubernetesClient client) {
        var _ = client.services().inAnyNamespace().inform(this);
    }

    @Override
    public void onAdd(Service service) {
        String address = service.getSpec().getClusterIP();
        if (address != null && !address.equals("None")) {
            String name =
                    "%s.%s.svc.cluster.local"
                            .formatted(
                                    service.getMetadata().getName(),
                                    service.getMetadata().getNamespace());
            Credential.writeText(directory.resolve(name), address + " " + name + "\n");
        }
    }

    @Override
    public void onUpdate(Service before, Service service) {
        onAdd(service);
    }

    @Override
    public void onDelete(Service service, boolean unknown) {
        // The name then leads to an address where nothing answers.
    }
}
