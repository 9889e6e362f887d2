"""A retry on a later day builds the batches that the first attempt would have built."""

import unittest
from types import SimpleNamespace

from dbt.artifacts.resources import NodeConfig
from dbt.materializations.incremental.microbatch import MicrobatchBuilder
from runink_dbt_attempt import Attempt


class BatchesTest(unittest.TestCase):
    def test_a_skipped_model_starts_at_its_first_attempt(self):
        config = NodeConfig(incremental_strategy="microbatch", batch_size="day")
        node = SimpleNamespace(unique_id="daily", config=config)
        builder = MicrobatchBuilder(node, True, None, None)
        end = builder.build_end_time()
        planned = dict(enumerate(builder.build_batches(builder.build_start_time(end), end)))
        attempt = Attempt({}, print)
        attempt.states["daily"] = {}
        attempt.plan = SimpleNamespace(
            nodes={"daily": node},
            status=lambda _: "SKIPPED",
            state=lambda _: {"due": "2025-03-07T06:00:00+00:00"},
        )
        runner = SimpleNamespace(node=node, get_microbatch_builder=lambda _: builder)

        attempt.resume_batches("daily", new_inputs=True)
        batches = list(attempt.batches(runner, planned).values())

        self.assertEqual(batches[0][0].date().isoformat(), "2025-03-06")
        self.assertEqual(batches[-1][1], end)
