package io.runink.api.deploy;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.error.Outcome;
import io.runink.api.run.QueuedRun;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Validates triggers and computes when they are due. Has no side effects. */
public interface Triggers {

    /**
     * Validates a trigger. Returns either all problems, or the normalized trigger with warnings
     * about surprising behavior.
     */
    Outcome<Trigger> check(Trigger trigger);

    /**
     * Returns a deployment's next scheduled times in ascending order, in the trigger's zone; empty
     * if it has no schedule.
     *
     * @param deployment the deployment's key, which determines its delay within the spread
     * @param after the exclusive start time
     * @throws io.runink.api.error.RuninkException if the trigger is invalid
     */
    List<ZonedDateTime> next(String deployment, Trigger trigger, Instant after, int count);

    /** Returns the partition calculator. */
    Partitions partitions();

    /** Evaluates a deployment that has no file triggers. */
    default Due due(Deployed deployed, Collection<QueuedRun> open, Instant now) {
        return due(deployed, open, Map.of(), now);
    }

    /**
     * Evaluates a deployment's trigger events, and its scheduled times up to now.
     *
     * @param open its unfinished runs
     * @param files the current listing for each arrival URI; absent if it has not been listed yet
     */
    Due due(Deployed deployed, Collection<QueuedRun> open, Map<String, Listing> files, Instant now);

    /**
     * Like {@link #due(Deployed, Collection, Map, Instant)}, but events run the partitions that
     * they concern, and wait for their inputs. This changes the {@link Backlog}, which all nodes
     * must support.
     */
    default Due due(
            Deployed deployed,
            Collection<QueuedRun> open,
            Map<String, Listing> files,
            TriggerInputs inputs,
            Instant now) {
        return due(deployed, open, files, now);
    }

    /** Describes a deployment's datasets for the evaluation of its trigger events. */
    interface TriggerInputs {

        /** Returns whether a source may read a dataset. */
        boolean reads(String uri);

        /** Returns whether a source selects a period of an awaited dataset. */
        boolean selects(String awaited);

        /**
         * Returns the partitions that a change makes due; empty if it does not determine any. One
         * that has not begun is left to a later write, if it reads that too.
         */
        Optional<List<PartitionKey>> partitions(Backlog.Change change, Instant now);

        /**
         * Returns a digest of the rules by which files belong to partitions; empty if they are
         * unknown.
         */
        String mapping();

        /** Returns the partitions that the path of an arrived file names, which may be none. */
        List<PartitionKey> partitions(Trigger.Arrival arrival, String file);

        /**
         * Describes an input that has not been produced yet; empty if a run can start.
         *
         * @param partition empty if the deployment has none
         */
        Optional<String> missing(String partition);

        /** Returns whether a second run of a partition would append its rows again. */
        boolean appends();

        /**
         * Returns a test of whether an appended output has a partition's rows, even from a manual
         * run or a removed deployment of the same scenario.
         */
        default Predicate<PartitionKey> appended() {
            return _ -> false;
        }

        /** Returns whether a partition has an unfinished run, even of a user or a backfill. */
        boolean running(PartitionKey partition);
    }
}
