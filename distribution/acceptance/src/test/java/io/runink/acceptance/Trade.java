package io.runink.acceptance;

import java.nio.file.Path;

/** The five commands on the trade example. */
final class Trade {

    static final String SCENARIO = "features/trade_cdm.dsl";
    static final String CONTRACT = "contracts/TradeCdmMulti.java";
    static final String DAG = "dags/trade_cdm_dag.jar";
    static final String GOLDEN = "golden/cdm_trade_input.json";

    private Trade() {}

    /** Creates a workspace whose herd accepts the isolation available to this machine and user. */
    static Runi workspace(Path folder) {
        return workspace(new Runi(folder));
    }

    /** Creates the workspace with the home of the given {@code runi}. */
    static Runi workspace(Runi runi) {
        return workspace(runi, "my-data-herd");
    }

    /** Creates the workspace with a herd that the test may change. */
    static Runi workspace(Runi runi, String herd) {
        runi.run("herd", "init", herd).exits(0);
        return runi;
    }

    static Runi.Result compile(Runi runi) {
        return runi.run(
                "compile", "--scenario", SCENARIO, "--contract", CONTRACT, "--out", DAG, "--json");
    }

    static Runi.Result synth(Runi runi, String... more) {
        return runi.run(
                concat(
                        more,
                        "synth",
                        "--scenario",
                        SCENARIO,
                        "--contract",
                        CONTRACT,
                        "--golden",
                        GOLDEN,
                        "--json"));
    }

    static Runi.Result audit(Runi runi) {
        return runi.run(
                "audit",
                "--scenario",
                SCENARIO,
                "--contract",
                CONTRACT,
                "--golden",
                GOLDEN,
                "--json");
    }

    static String[] concat(String[] more, String... first) {
        String[] all = java.util.Arrays.copyOf(first, first.length + more.length);
        System.arraycopy(more, 0, all, first.length, more.length);
        return all;
    }
}
