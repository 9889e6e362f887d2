package io.runink.servicekit;

import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand.RecordDecision;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.RuninkException;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes the operations that no Barn command decides, and records each denial and each
 * permitted change in the decision log. The owner of the home is always permitted and is usually
 * not recorded, because the owner's commands must also work while the Barn is unavailable.
 */
public record AccessControl(Services services) {

    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);

    /** The Barn's error if a node of the cluster cannot read a command. */
    private static final String OLDER_NODE = "RNK-BARN-029";

    /** The Barn logs this user as the owner. */
    private static final String OWNER_NAME = "";

    /** Limits the size of an entry. It fits a name followed by a SHA-256 digest. */
    private static final int RESOURCE_CHARS_MAX = 200;

    /** Returns whether policies permit an action. Use it to filter lists, not to deny requests. */
    public boolean may(Principal who, Action action, String herd) {
        return isOwner(who) || evaluate(who, action, herd, "", image()).permitted();
    }

    /** Denies the request unless policies permit the action. */
    public void require(Principal who, Action action, String herd) {
        if (!isOwner(who)) {
            permit(who, action, herd, "", image());
        }
    }

    /**
     * Denies the request unless a user may have the kernel send a secret to an address of their
     * choice. No grant of the herd limits that address, so this needs the right to change the
     * secret.
     *
     * @param secret {@code HERD/NAME}
     */
    public void requireSecret(Principal who, String secret) {
        if (!isOwner(who)) {
            int slash = secret.indexOf('/');
            permit(
                    who,
                    Action.SECRET_WRITE,
                    secret.substring(0, slash),
                    secret.substring(slash + 1),
                    image());
        }
    }

    /** Denies the request unless policies permit the action in at least one herd. */
    public void requireSomewhere(Principal who, Action action) {
        if (isOwner(who)) {
            return;
        }
        BarnImage image = image();
        if (image.herds().keySet().stream()
                .noneMatch(it -> evaluate(who, action, it, "", image).permitted())) {
            permit(who, action, Policy.ALL, "", image);
        }
    }

    /**
     * Authorizes and records a change that is not a Barn command. Call it before the change: it
     * fails if the entry cannot be written, except that a node of an older version only causes a
     * warning.
     *
     * @param resource what changes, as {@code kind:id}. Entries cannot be deleted, so it must
     *     contain no personal name, path or row value. Policy conditions do not see it.
     */
    public void requireChange(Caller caller, Action action, String herd, String resource) {
        Principal who = caller.who();
        if (isOwner(who)) {
            return;
        }
        BarnImage image = image();
        String rule = permit(who, action, herd, "", image).rule();
        String on = resource.substring(0, Math.min(resource.length(), RESOURCE_CHARS_MAX));
        try {
            submit(
                    new RecordDecision(
                            who.name(), action.text(), known(herd, image), on, true, rule));
        } catch (RuninkException e) {
            if (!e.problems().getFirst().code().equals(OLDER_NODE)) {
                throw e;
            }
            LOG.warn("could not log that '{}' was permitted: {}", action, e.getMessage());
            caller.listener().warn(e.problems());
        }
    }

    /**
     * Records a change by the owner that affects later runs or an external system. If the Barn is
     * unavailable, this only warns. It does nothing for users, whom {@link #requireChange} records.
     */
    public void recordOwnerChange(Caller caller, Action action, String herd, String resource) {
        if (!isOwner(caller.who())) {
            return;
        }
        try {
            submit(
                    new RecordDecision(
                            OWNER_NAME, action.text(), herd, resource, true, caller.who().name()));
        } catch (RuninkException e) {
            caller.listener()
                    .warn(
                            List.of(
                                    ServiceError.NOT_LOGGED.problem(
                                            "the change is not in the decision log: "
                                                    + e.problems().getFirst().message(),
                                            "see 'runi barn status', and repeat the command when"
                                                    + " the Barn is available")));
        }
    }

    /**
     * Records a denial that no policy rule decided, such as of an action that is reserved for the
     * owner. The error's code is recorded as the reason.
     *
     * @param action a constant, such as {@code user.impersonate}
     * @param herd a registered herd, or {@link Policy#ALL}
     * @return the error, for the caller to throw
     */
    public RuninkException denied(
            Principal who, String action, String herd, RuninkException error) {
        if (!isOwner(who)) {
            recordDenial(who, action, herd, error.problems().getFirst().code());
        }
        return error;
    }

    private Verdict permit(Principal who, Action action, String herd, String on, BarnImage image) {
        Verdict verdict = evaluate(who, action, herd, on, image);
        if (!verdict.permitted()) {
            recordDenial(who, action.text(), known(herd, image), verdict.rule());
            throw ServiceError.FORBIDDEN.exception(
                    who + " may not '" + action + "': " + verdict.reason(),
                    "ask an administrator to change the policy");
        }
        return verdict;
    }

    /** Omits the resource, so that a denied user cannot write arbitrary text to the log. */
    private void recordDenial(Principal who, String action, String herd, String reason) {
        try {
            submit(new RecordDecision(who.name(), action, herd, "", false, reason));
        } catch (RuninkException e) {
            LOG.warn("could not log that '{}' was denied: {}", action, e.getMessage());
        }
    }

    /** An unknown herd name is arbitrary input, so it is not recorded. */
    private static String known(String herd, BarnImage image) {
        return image.herds().containsKey(herd) || image.governance().policies().containsKey(herd)
                ? herd
                : Policy.ALL;
    }

    private static boolean isOwner(Principal who) {
        return who.kind() == Principal.Kind.OWNER;
    }

    private void submit(RecordDecision decision) {
        services.need(Barn.class).submit(decision);
    }

    private BarnImage image() {
        return services.need(Barn.class).image();
    }

    private Verdict evaluate(
            Principal who, Action action, String herd, String on, BarnImage image) {
        return services.need(Authorizer.class)
                .judge(
                        new AccessRequest(who, action, herd, on, Instant.now()),
                        image.governance().policies());
    }
}
