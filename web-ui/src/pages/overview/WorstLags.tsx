import { Link } from "@tanstack/react-router";
import type { WorstLag } from "../../api/types";
import { plural } from "../../format/numbers";
import { seconds } from "../../format/times";
import styles from "./Overview.module.css";
import { Empty } from "../../design/Panel";
import { NoneVisible } from "../../design/NoneVisible";

const SHOWN_MAX = 5;

export function WorstLags({ lags, hasOffline }: { lags: WorstLag[]; hasOffline: boolean }) {
  if (lags.length === 0 && hasOffline)
    return <Empty title="Lag is unknown">Groups that read an offline partition cannot be measured.</Empty>;
  if (lags.length === 0)
    return (
      <NoneVisible things="lagging groups" title="No consumer lag">
        Groups with the highest lag are listed here.
      </NoneVisible>
    );
  return (
    <ul className={styles.lags}>
      {lags.slice(0, SHOWN_MAX).map((lag) => (
        <li key={`${lag.group} ${lag.topic} ${lag.partition}`}>
          <b>
            <Link to="/groups/$group" params={{ group: lag.group }}>
              {lag.group}
            </Link>
          </b>
          <span>{seconds(lag.seconds)}</span>
          <small>
            {lag.topic}-{lag.partition}
            {lag.mirrored === true ? ", mirrored" : lag.members === 0 && ", no consumers"}
          </small>
          <small>{plural(lag.records, "record")}</small>
        </li>
      ))}
    </ul>
  );
}
