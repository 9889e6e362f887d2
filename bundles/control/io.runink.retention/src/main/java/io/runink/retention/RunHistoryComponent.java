package io.runink.retention;

import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.support.home.FileKind;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Records runs while the Barn is available. */
@Component(
        service = {},
        immediate = true)
public final class RunHistoryComponent {

    private final RunRecorder recorder;

    @Activate
    public RunHistoryComponent(
            @Reference KernelInfo kernel,
            @Reference Barn barn,
            @Reference HomeReplica replica,
            @Reference NodeLink link) {
        RunFiles files = new RunFiles(FileKind.HISTORY.in(kernel.home()));
        // Only a server scans at startup, which would delay CLI commands that finish no run.
        recorder = new RunRecorder(barn, files, replica, link::leads, kernel.server());
    }

    @Deactivate
    void stop() {
        recorder.close();
    }
}
