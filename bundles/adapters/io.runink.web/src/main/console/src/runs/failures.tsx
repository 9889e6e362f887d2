import { to } from "../address";
import type { Deployment } from "../model";
import { Mark } from "../parts/marks";
import { Message } from "../parts/say";
import { many, plain } from "../text";
import "./summary.css";

/** Reports the failed partitions of a deployment, with links to its calendar. */
export function FailedPartitions({ of: { herd, name, failures } }: { of: Deployment }) {
  if (failures.count === 0) return null;
  return (
    <section class="say wrong block failed-partitions">
      <h2 class="state wrong"><Mark shape="failed" />{many(failures.count, "failed partition")} in deployment {plain(name)}</h2>
      {failures.latest.map(({ partition, reason }) => (
        <p key={partition}><a href={to(["schedule", herd, name], { partition })}>{partition}</a>{reason && ": "}<Message text={reason} /></p>
      ))}
    </section>
  );
}
