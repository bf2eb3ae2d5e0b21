import { getRouteApi, Link } from "@tanstack/react-router";
import { Empty, Panel } from "../../design/Panel";
import styles from "./Record.module.css";
import { RecordActions } from "./RecordActions";
import { RecordView, useRecord } from "./RecordView";
import { useTopic } from "./TopicPage";
import topicStyles from "./Topic.module.css";

const route = getRouteApi("/topics/$topic/records/$partition/$offset");

/** One record at its own URL. */
export function RecordPage() {
  const { partition, offset } = route.useParams();
  if (!/^\d+$/.test(partition) || !/^\d+$/.test(offset)) {
    return (
      <Panel>
        <Empty title="Record not found">
          A record's URL must end with its partition and offset, for example records/0/42.
        </Empty>
      </Panel>
    );
  }
  return <OneRecord partition={Number(partition)} offset={Number(offset)} />;
}

function OneRecord({ partition, offset }: { partition: number; offset: number }) {
  const { name: topic } = useTopic();
  const formats = route.useSearch();
  const navigate = route.useNavigate();
  const place = { partition, offset };
  const record = useRecord(topic, place);
  return (
    <div className={styles.page}>
      <Panel
        title={`Partition ${partition}, offset ${offset}`}
        actions={
          <>
            <RecordActions topic={topic} place={place} record={record.data} formats={formats} />
            <Link
              to="/topics/$topic/records"
              params={{ topic }}
              search={{ ...formats, from: `${topic}:${partition}=${offset}`, partition }}
              className={topicStyles.action}
            >
              Show in the list
            </Link>
          </>
        }
      >
        <RecordView
          record={record}
          topic={topic}
          formats={formats}
          onFormats={(change) => void navigate({ search: (old) => ({ ...old, ...change }), replace: true })}
        />
      </Panel>
    </div>
  );
}
