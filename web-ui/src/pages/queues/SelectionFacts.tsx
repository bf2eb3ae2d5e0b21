import type { Selection } from "../../api/queues";
import { Fact } from "../../design/Panel";
import { Status } from "../../design/Status";
import { grouped } from "../../format/numbers";

export function SelectionFacts({ of: { filter, rate_limit } }: { of: Selection }) {
  return (
    <>
      <Fact name="Filter">
        {filter === null && <Status signal="bad">invalid: select Change to replace it</Status>}
        {filter?.length === 0 && "none"}
        {filter?.map((condition, index) => (
          <div key={index} className="mono">
            {condition}
          </div>
        ))}
      </Fact>
      <Fact name="Rate limit">{rate_limit === null ? "none" : `${grouped(rate_limit)}/s`}</Fact>
    </>
  );
}
