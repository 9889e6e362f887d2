package io.runink.operations.alert;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.EditDistance;
import io.runink.api.herd.Herd;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Notifier;
import io.runink.api.notice.Receiver;
import io.runink.service.Revision;
import io.runink.service.ServiceError;
import io.runink.service.alert.AlertService.ReceiverDetail;
import io.runink.service.alert.AlertService.ReceiverRequest;
import io.runink.servicekit.context.ServiceContext;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds, validates and stores the receivers of alerts. */
public record Receivers(ServiceContext context, Supplier<Notifier> notifier) {

    /** Channels in which no setting other than {@code ca} is a path. */
    private static final List<String> REMOTE_CHANNELS =
            List.of("mail", "webhook", "slack", "teams", Receiver.CATALOG);

    /** Returns the receivers that the caller may see, by name. */
    public SortedMap<String, Receiver> all() {
        return context.barn().image().automation().receivers();
    }

    /** Returns a receiver, or rejects the name. */
    public Receiver find(String name) {
        SortedMap<String, Receiver> all = all();
        Receiver found = all.get(name);
        if (found == null) {
            throw ServiceError.RECEIVER_UNKNOWN.exception(
                    "receiver '" + name + "' does not exist",
                    EditDistance.nearest(name, all.keySet())
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("see 'runi receivers list'"));
        }
        return found;
    }

    /** Creates or replaces a receiver. */
    public Receiver put(ReceiverRequest request) {
        String name = request.name();
        if (request.channel().isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no channel is specified, expected one such as 'mail' or 'webhook'",
                    "see 'runi receivers channels'");
        }
        SortedMap<String, String> settings = settings(request.settings());
        context.require(Action.NODE_WRITE, Policy.ALL);
        if (!Herd.validName(name)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'"
                            + name
                            + "' is not a valid name, expected 1 to 63 characters of a-z, 0-9 and"
                            + " '-'",
                    "choose a name like 'on-call'");
        }
        if (!REMOTE_CHANNELS.contains(request.channel()) || settings.containsKey("ca")) {
            context.workspace().requireLocal("a program or a certificate file");
        }
        Receiver receiver =
                new Receiver(name, request.channel(), settings, request.herds(), request.kinds());
        // This comes first, because the check reveals whether a secret exists.
        requireSecrets(receiver);
        notifier.get().check(receiver);
        context.barn().submit(new BarnCommand.PutReceiver(receiver));
        warnOfUnknownHerds(request.herds());
        return receiver;
    }

    private void requireSecrets(Receiver receiver) {

        notifier.get().channels().stream()
                .filter(it -> it.name().equals(receiver.channel()))
                .flatMap(it -> it.settings().stream())
                .filter(ChannelDescriptor.Setting::secret)
                .flatMap(it ->
                        Stream.ofNullable(receiver.settings().get(it.name()))
                                .filter(it.form().asMatchPredicate()))
                .forEach(it -> context.requireSecret(it));
    }

    /** The herd may be created later, so this is not an error. */
    private void warnOfUnknownHerds(List<String> herds) {
        Set<String> known = context.barn().image().herds().keySet();
        for (String herd : herds.stream().filter(it -> !known.contains(it)).toList()) {
            String problem = "herd '" + herd + "' is not known, so it may never raise an alert";
            String remedy =
                    EditDistance.nearest(herd, known)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("see 'runi herd list'");
            context.caller()
                    .listener()
                    .warn(List.of(ServiceError.HERD_UNKNOWN.problem(problem, remedy)));
        }
    }

    private static SortedMap<String, String> settings(List<String> assignments) {
        SortedMap<String, String> settings = new TreeMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            if (parts.length < 2) {
                // The text is not quoted, because it may be a secret.
                throw ServiceError.WRONG_USAGE.exception(
                        "a setting has no '=', expected SETTING=VALUE",
                        "see 'runi receivers channels'");
            }
            settings.put(parts[0], parts[1]);
        }
        return settings;
    }

    public static ReceiverDetail describe(Receiver receiver) {
        return new ReceiverDetail(
                receiver.name(),
                receiver.channel(),
                receiver.settings(),
                receiver.herds(),
                receiver.kinds().stream().map(Notice.Kind::text).toList(),
                Revision.of(receiver));
    }
}
