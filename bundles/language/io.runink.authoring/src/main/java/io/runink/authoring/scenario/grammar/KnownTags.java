package io.runink.authoring.scenario.grammar;

import static io.runink.authoring.scenario.grammar.TagSignature.tag;

import io.runink.authoring.scenario.grammar.TagSignature.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The tags of the scenario language and their signatures. */
public final class KnownTags {

    private static final Set<String> PLACEMENT =
            Set.of("affinity", "meta", "requires", "retry", "timeout");

    private static final Set<String> INSIDE =
            Set.of("affinity", "meta", "requires", "retry", "timeout", "window");

    private static final String REFERENCES =
            "the sources or steps that supply the keys for foreign keys, if several could";
    private static final String FROM =
            "the input sources or steps (default: the previous line); `name.port` selects a port";
    private static final String NAME =
            "the name used in `from`, in reports and on the command line";

    private static final String HOSTS =
            "the hosts and ports that the connector may access; the herd must grant them";
    private static final String SECRETS = "the herd's secrets that the connector receives";

    private static final String ZONE = "the time zone, such as \"Europe/Berlin\" (default: UTC)";

    private static final SequencedMap<String, TagSignature> SIGNATURES = new LinkedHashMap<>();

    static {
        flow();
        task();
        scenario();
        demands();
        placement();
        schedules();
        triggers();
        workflows();
    }

    private KnownTags() {}

    private static void flow() {
        put(
                tag("source", "@source(\"scheme://path\")", "Reads rows from a dataset.")
                        .needs(Kind.TEXT)
                        .key(
                                "ref",
                                Kind.TEXT,
                                "instead of a URI and a contract: the end of the URI of"
                                        + " another scenario's sink")
                        .key("contract", Kind.NAME, "the contract of the rows that it reads")
                        .key("name", Kind.NAME, NAME)
                        .key("references", Kind.NAMES, REFERENCES)
                        .key("hosts", Kind.TEXTS, HOSTS)
                        .key("secrets", Kind.NAMES, SECRETS)
                        .otherKeys()
                        .tagsInside(INSIDE));
        put(
                tag("step", "@step(\"Name\")", "Transforms rows.")
                        .needs(Kind.NAME)
                        .takes(Kind.ANY)
                        .key("contract", Kind.NAME, "the contract of the output rows")
                        .key("name", Kind.NAME, NAME)
                        .key("from", Kind.NAMES, FROM)
                        .key("references", Kind.NAMES, REFERENCES)
                        .otherKeys()
                        .tagsInside(INSIDE));
        put(
                tag("sink", "@sink(\"scheme://path\")", "Writes rows to a dataset.")
                        .needs(Kind.TEXT)
                        .key("contract", Kind.NAME, "the contract of the rows that it writes")
                        .key("name", Kind.NAME, NAME)
                        .key("from", Kind.NAMES, FROM)
                        .key("when", Kind.TEXT, "a CEL condition; only matching rows are written")
                        .key("with", Kind.TEXT, "`role=…` applies the masking for that role")
                        .key(
                                "reveal",
                                Kind.NAMES,
                                "the personal data columns that it may receive unmasked")
                        .key("hosts", Kind.TEXTS, HOSTS)
                        .key("secrets", Kind.NAMES, SECRETS)
                        .otherKeys()
                        .tagsInside(PLACEMENT));
        put(
                tag(
                                "dlq",
                                "@dlq(\"scheme://path\")",
                                "Stores rejected rows with the rules that they violated.")
                        .needs(Kind.TEXT)
                        .key(
                                "mode",
                                Kind.TEXT,
                                "`append` adds a file to the directory on each run"));
    }

    private static void task() {
        put(
                tag(
                                "task",
                                "@task(\"sql\", on=\"scheme://path\")",
                                "Executes a task, and reads its result rows.")
                        .needs(Kind.NAME)
                        .takes(Kind.ANY)
                        .key("contract", Kind.NAME, "the contract of the result rows")
                        .key("name", Kind.NAME, NAME)
                        .key("hosts", Kind.TEXTS, HOSTS)
                        .key("secrets", Kind.NAMES, SECRETS)
                        .key("idempotent", Kind.ANY, "`true` if repeating the task is safe")
                        .key("reads", Kind.TEXTS, "the datasets that it reads, for lineage")
                        .key(
                                "writes",
                                Kind.TEXTS,
                                "the datasets that it writes, for lineage and triggers")
                        .otherKeys()
                        .tagsInside(PLACEMENT));
    }

    private static void scenario() {
        put(
                tag("herd", "@herd(\"name\")", "Specifies the herd that runs the scenario.")
                        .needs(Kind.NAME));
        put(
                tag(
                                "parameter",
                                "@parameter(\"country\", type=\"string\", default=\"DE\")",
                                "Declares a value that each run can set, written `{country}` in"
                                        + " URIs, expressions and queries.")
                        .needs(Kind.NAME)
                        .key(
                                "type",
                                Kind.TEXT,
                                "`string` (default), `integer`, `decimal`, `decimal(p,s)`,"
                                        + " `boolean`, `date` or `timestamp`")
                        .key("default", Kind.ANY, "the value if no other is specified")
                        .key("values", Kind.ANY, "the allowed values")
                        .key("description", Kind.TEXT, "the text that `runi explain` shows"));
        put(tag("contract", "@contract(\"file\")", "Loads a contract file.").needs(Kind.TEXT));
        put(
                tag("module", "@module(layer=\"…\")", "Adds labels to the pipeline.")
                        .anything(Set.of("meta")));
        put(tag("feature", "@feature(\"…\")", "Documentation.").anything(Set.of("meta")));
        put(tag("meta", "@meta(key=\"…\")", "Documents the enclosing element.").anything(INSIDE));
        put(
                tag(
                                "golden",
                                "@golden(\"directory\")",
                                "Specifies the input and expected output of a test.")
                        .takes(Kind.TEXT)
                        .key("validation", Kind.STRICT, "compares every row and column"));
    }

    private static void demands() {
        put(
                tag(
                                "window",
                                "@window(5m, on=\"…\")",
                                "Defines the windows of the next aggregation.")
                        .takes(Kind.SPAN)
                        .key("tumbling", Kind.SPAN, "the length of consecutive windows")
                        .key("sliding", Kind.SPAN, "the length of overlapping windows")
                        .key("every", Kind.SPAN, "the interval at which sliding windows start")
                        .key("session", Kind.SPAN, "the period without rows that closes a window")
                        .key("on", Kind.NAME, "the column that contains a row's time")
                        .key("watermark", Kind.SPAN, "how long to wait for late rows")
                        .key(
                                "late",
                                Kind.TEXT,
                                "how to handle rows that arrive after the watermark"));
        put(
                tag(
                                "assert",
                                "@assert(\"records >= 1000\")",
                                "Specifies a condition that must be true before a run publishes"
                                        + " its output.")
                        .needs(Kind.TEXT));
        put(
                tag(
                                "retry",
                                "@retry(3)",
                                "Specifies how many times to retry after a transient failure.")
                        .takes(Kind.NUMBER)
                        .key("times", Kind.NUMBER, "the number of retries")
                        .key("backoff", Kind.SPAN, "the delay before a retry, doubled each time"));
        put(tag("timeout", "@timeout(10m)", "Limits the run time.").needs(Kind.SPAN));
        put(
                tag("emits", "@emits(\"event\")", "Declares an event that the scenario emits.")
                        .needs(Kind.TEXT)
                        .key("on", Kind.TEXT, "when to emit the event"));
    }

    private static void placement() {
        put(
                tag(
                                "requires",
                                "@requires(cpu=2, memory=\"4 GiB\")",
                                "Specifies the resources, the node labels or the preceding"
                                        + " scenarios that a run requires.")
                        .takes(Kind.TEXTS)
                        .key(
                                "when",
                                Kind.TEXT,
                                "a condition on the counts or the result of the required scenario")
                        .key(
                                "on",
                                Kind.TEXT,
                                "`success` (default), `failure` or `end` of the required scenario")
                        .key("cpu", Kind.AMOUNT, "the CPU cores for each slice that runs steps")
                        .key(
                                "memory",
                                Kind.AMOUNT,
                                "the memory for each slice that runs steps, such as `\"512 MiB\"`")
                        .key("label", Kind.TEXTS, "labels that the node must have"));
        put(
                tag(
                                "affinity",
                                "@affinity(label=\"zone=eu\")",
                                "Restricts the nodes on which the scenario runs.")
                        .takes(Kind.TEXTS)
                        .key("label", Kind.TEXTS, "labels that the node must have")
                        .key(
                                "apart",
                                Kind.NAMES,
                                "a name; the herd's runs with the same name are placed on"
                                        + " different nodes")
                        .key("colocate_with", Kind.NAMES, "the steps to colocate with"));
    }

    private static void schedules() {
        put(
                tag(
                                "every",
                                "@every(day, at=\"06:00\", in=\"Europe/Berlin\")",
                                "Runs the deployed scenario at a fixed interval.")
                        .needs(Kind.UNIT)
                        .key(
                                "at",
                                Kind.TEXT,
                                "the time of day for a daily schedule (default: midnight)")
                        .key("in", Kind.TEXT, ZONE));
        put(
                tag(
                                "cron",
                                "@cron(\"0 6 * * 1-5\", in=\"Europe/Berlin\")",
                                "Runs the deployed scenario on a cron schedule: minute, hour, day"
                                        + " of month, month, weekday.")
                        .needs(Kind.TEXT)
                        .key("in", Kind.TEXT, ZONE));
        put(
                tag(
                                "continuous",
                                "@continuous(every=5s)",
                                "Runs the deployed scenario whenever its change logs or topics have"
                                        + " new rows.")
                        .key(
                                "every",
                                Kind.SPAN,
                                "the least time between the starts of two runs (default: 5s)"));
    }

    private static void triggers() {
        put(
                tag(
                                "on",
                                "@on(dataset=\"json://out/orders.json\")",
                                "Starts a run when a trigger event occurs.")
                        .key(
                                "dataset",
                                Kind.TEXTS,
                                "datasets; a run starts when all of them have been updated")
                        .key(
                                "complete",
                                Kind.ANY,
                                "`true` if a partition waits for all the partitions that it reads")
                        .key(
                                "in",
                                Kind.TEXT,
                                "the time zone of the partitions, if there is no schedule")
                        .key("file", Kind.TEXT, "the files to wait for, as a name or a pattern")
                        .key("settled", Kind.SPAN, "how long the files must be unchanged")
                        .key("hook", Kind.NAME, "the hook name for `runi fire`")
                        .key(
                                "stale",
                                Kind.AGE,
                                "the maximum age of the data; `contract` uses the limit in"
                                        + " `@Fresh`"));
        put(
                tag("runs", "@runs(overlap=\"skip\")", "Configures scheduled and triggered runs.")
                        .key(
                                "late",
                                Kind.TEXT,
                                "the missed runs to start after an outage: `last`, `all`, `none`")
                        .key(
                                "overlap",
                                Kind.TEXT,
                                "what to do if the previous run is still active: `wait`, `skip`,"
                                        + " `replace`, `together`")
                        .key(
                                "expires",
                                Kind.SPAN,
                                "how long a run may wait to start before it is abandoned")
                        .key("priority", Kind.TEXT, "`urgent`, `live` or `backfill`")
                        .key("by", Kind.TIME, "the deadline for the run to finish")
                        .key(
                                "partition",
                                Kind.TEXT,
                                "the period of data that a run covers: `hour`, `day`, `month`")
                        .key("spread", Kind.SPAN, "the maximum delay after the scheduled time"));
    }

    private static void workflows() {
        put(tag("workflow", "@workflow", "Runs and deploys the file's scenarios as one workflow."));
        put(
                tag(
                                "each",
                                "@each(\"Regions\", together=4)",
                                "Runs the scenario once for each result row of another.")
                        .needs(Kind.TEXT)
                        .key(
                                "together",
                                Kind.NUMBER,
                                "the maximum number of concurrent runs (default: 1)"));
    }

    private static void put(TagSignature signature) {
        SIGNATURES.put(signature.name(), signature);
    }

    public static boolean knows(String name) {
        return SIGNATURES.containsKey(name);
    }

    /** Returns all tag names in alphabetical order. */
    public static SortedSet<String> names() {
        return new TreeSet<>(SIGNATURES.keySet());
    }

    /** Returns all tags in the order in which the reference introduces them. */
    public static List<TagSignature> all() {
        return List.copyOf(SIGNATURES.values());
    }

    /** Returns the signature of a known tag. */
    public static TagSignature signature(String name) {
        TagSignature signature = SIGNATURES.get(name);
        if (signature == null) {
            throw new IllegalArgumentException("unknown tag '" + name + "'");
        }
        return signature;
    }
}
