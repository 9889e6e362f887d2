package io.runink.engine.spark;

import io.runink.spi.engine.Runner;
import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoder;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.Tuple3;

/** Implements the runner operations on Spark Datasets of bytes. */
final class SparkRunner implements Runner {

    private static final int REASON_CHARS_MAX = 500;

    /** Spark's tuning guide recommends two or three tasks for each core. */
    private static final int TASKS_PER_SLOT = 3;

    /** Limits the work that a retry repeats, and leaves tasks for executors that join later. */
    private static final int PARTS_PER_TASK_MAX = 4;

    private static final Encoder<Tuple2<Integer, byte[]>> ANSWERS =
            Encoders.tuple(Encoders.INT(), Encoders.BINARY());
    private static final Encoder<Tuple3<Integer, byte[], byte[]>> RECORDS =
            Encoders.tuple(Encoders.INT(), Encoders.BINARY(), Encoders.BINARY());

    private final SparkSession session;
    private final int slots;
    private @Nullable Broadcast<Map<String, byte[]>> jars;

    SparkRunner(SparkSession session) {
        this.session = session;
        // Spark assumes two cores until executors register, which the first job waits for.
        parts(session);
        this.slots = parts(session);
    }

    /** Returns Spark's default number of partitions, which is the number of executor cores. */
    private static int parts(SparkSession session) {
        return session.range(0, 1 << 16)
                .mapPartitions(new CountFunction(), Encoders.INT())
                .collectAsList()
                .size();
    }

    @Override
    public String name() {
        return "Apache Spark " + session.version();
    }

    @Override
    public int slots() {
        return slots;
    }

    /** Spark broadcasts tasks, and may evict broadcast blocks to local disks. */
    @Override
    public boolean confidential() {
        SparkConf settings = session.sparkContext().getConf();
        return settings.getBoolean("spark.authenticate", false)
                && settings.getBoolean("spark.io.encryption.enabled", false)
                && ((settings.getBoolean("spark.network.crypto.enabled", false)
                                && !settings.getBoolean("spark.network.crypto.saslFallback", true))
                        || settings.getBoolean("spark.ssl.rpc.enabled", false));
    }

    @Override
    public String application() {
        SparkContext context = session.sparkContext();
        return context.getConf()
                .get("spark.runink.applicationUrl", "{id}")
                .replace("{id}", context.applicationId());
    }

    private ShippedTask shipped(byte[] task) throws IOException {
        if (jars == null) {
            jars =
                    JavaSparkContext.fromSparkContext(session.sparkContext())
                            .broadcast(TaskRuntime.jars(task));
        }
        return new ShippedTask(task, jars);
    }

    @Override
    public List<byte[]> each(byte[] task, int parts) throws IOException {
        return answers(
                numbers(parts).mapPartitions(new PartFunction(shipped(task)), ANSWERS), parts);
    }

    @Override
    public List<byte[]> route(List<String> files, byte[] task, int parts) throws IOException {
        // One extra number sends a placeholder record to every part, because Spark might
        // optimize an empty part away.
        Column part = functions.col("_1");

        return answers(
                numbers(files.size() + 1)
                        .flatMap(new FileFunction(files, shipped(task), parts), RECORDS)
                        .repartitionById(parts, part)
                        .sortWithinPartitions(part, functions.col("_2"))
                        .mapPartitions(new RecordsFunction(shipped(task)), ANSWERS),
                parts);
    }

    /** Each Spark task costs the driver CPU time, so parts share one if the cores stay busy. */
    private Dataset<Long> numbers(int count) {
        int together = Math.clamp(count / (TASKS_PER_SLOT * slots), 1, PARTS_PER_TASK_MAX);
        return session.range(0, count, 1, Math.ceilDiv(count, together));
    }

    private static List<byte[]> answers(Dataset<Tuple2<Integer, byte[]>> all, int parts)
            throws IOException {
        byte[][] answers = new byte[parts][];
        try {
            all.collectAsList().forEach(it -> answers[it._1()] = it._2());
        } catch (Exception e) {
            throw failure(e);
        }
        for (int i = 0; i < parts; i++) {
            if (answers[i] == null) {
                throw new IOException("part " + i + " returned no result");
            }
        }
        return Arrays.asList(answers);
    }

    /** Wraps a Spark failure, using its message without the appended stack traces. */
    static IOException failure(Exception thrown) {
        String first = String.valueOf(thrown.getMessage()).lines().findFirst().orElse("");
        return new IOException(
                "Spark: " + first.substring(0, Math.min(REASON_CHARS_MAX, first.length())), thrown);
    }

    @Override
    public void close() {
        session.stop();
    }
}
