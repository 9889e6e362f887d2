package io.runink.spi.contract;

/**
 * A check over keys whose rows can be judged in parts, each by a check of its own that sees no
 * other part. Each gathers its keys; the platform brings equal ones together and answers which of
 * them a row of an earlier part holds. The parts are judged again with that answer.
 */
public interface KeyedCheck extends Check {

    /** Takes the keys of a part. */
    interface Keys {

        /**
         * Takes the key of a row.
         *
         * @param key whose equal bytes mean equal keys; copied
         * @param holds whether later rows with that key break the rule
         */
        void add(byte[] key, int length, boolean holds);
    }

    /**
     * Says where keys go, before any row comes. Of the rows that have the same key, those behind
     * the first that holds it are left out. What is gathered does not depend on any answer.
     */
    void gather(Keys keys);

    /** A row of an earlier part holds this key. Called before any row comes. */
    void answer(byte[] key);
}
