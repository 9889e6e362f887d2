package io.runink.barn;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** Closed-loop clients that use 256-byte values under 100,000 keys. */
final class Load {

    interface Store extends AutoCloseable {
        /** Returns when the value is durable. */
        void put(String key, String value) throws Exception;

        /** A linearizable read. */
        void get(String key) throws Exception;
    }

    private static final int KEYS = 100_000;
    private static final int VALUE = 256;
    private static final boolean SMOKE = System.getenv("SMOKE") != null;
    private static final int WARM_SECONDS = SMOKE ? 1 : 25;
    private static final int FILLING = 512;
    private static final int[] CLIENTS = SMOKE ? new int[] {1} : new int[] {1, 16, 64, 256};

    private Load() {}

    /** Prints a row for each number of clients. */
    static void run(String name, Store store, List<ProcessHandle> nodes, int seconds)
            throws Exception {
        measure(store, 64, WARM_SECONDS, true);
        measure(store, 64, WARM_SECONDS, false);
        for (int clients : CLIENTS) {
            measure(store, clients, 1, true);
            String puts = measure(store, clients, seconds, true);
            System.out.printf(
                    "| %s | %d | %s | %s | %d |%n",
                    name,
                    clients,
                    puts,
                    measure(store, clients, seconds, false),
                    resident(nodes));
        }
    }

    /** Puts each key once, by many clients. */
    static void fill(Store store, int keys) {
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < FILLING; client++) {
                int first = client;
                pool.submit(() -> {
                    for (int key = first; key < keys; key += FILLING) {
                        store.put("key-%07d".formatted(key), "%0256d".formatted(key));
                    }
                    return null;
                });
            }
        }
    }

    /** Prints the cost of restarting a node with its data. */
    static void restarted(String name, int keys, long begin, ProcessHandle node) throws IOException {
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.printf("| %s | %,d | %.1f | %d |%n", name, keys, seconds, resident(List.of(node)));
    }

    /** Memory that processes hold, in MiB. */
    private static long resident(List<ProcessHandle> processes) throws IOException {
        long kib = 0;
        for (ProcessHandle process : processes) {
            for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
                if (line.startsWith("VmRSS:")) {
                    kib += Long.parseLong(line.replaceAll("[^0-9]", ""));
                }
            }
        }
        return kib / 1024;
    }

    private static String measure(Store store, int clients, int seconds, boolean write)
            throws Exception {
        AtomicLong failed = new AtomicLong();
        long end = System.nanoTime() + seconds * 1_000_000_000L;
        List<long[]> all = new ArrayList<>();
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int client = 0; client < clients; client++) {
                SplittableRandom random = new SplittableRandom(client);
                pool.submit(() -> {
                    long[] took = client(store, random, end, write, failed);
                    synchronized (all) {
                        all.add(took);
                    }
                });
            }
        }
        long[] took = all.stream().flatMapToLong(Arrays::stream).sorted().toArray();
        return "%,d | %.1f / %.1f%s"
                .formatted(
                        took.length / seconds,
                        at(took, 0.5),
                        at(took, 0.99),
                        failed.get() == 0 ? "" : ", " + failed + " failed");
    }

    private static long[] client(
            Store store, SplittableRandom random, long end, boolean write, AtomicLong failed) {
        long[] took = new long[1024];
        int count = 0;
        byte[] value = new byte[VALUE];
        while (System.nanoTime() < end) {
            for (int i = 0; i < VALUE; i++) {
                value[i] = (byte) ('a' + random.nextInt(26));
            }
            String key = "key-%06d".formatted(random.nextInt(KEYS));
            long begin = System.nanoTime();
            try {
                if (write) {
                    store.put(key, new String(value, StandardCharsets.US_ASCII));
                } else {
                    store.get(key);
                }
            } catch (Exception e) {
                failed.incrementAndGet();
                continue;
            }
            if (count == took.length) {
                took = Arrays.copyOf(took, count * 2);
            }
            took[count++] = System.nanoTime() - begin;
        }
        return Arrays.copyOf(took, count);
    }

    private static double at(long[] sorted, double part) {
        return sorted.length == 0 ? Double.NaN : sorted[(int) (part * (sorted.length - 1))] / 1e6;
    }
}
