import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { readUsers, SCHEMAS_KEY, type SchemaVersion } from "../../api/schemas";
import type { TopicDetail } from "../../api/types";
import { Panel } from "../../design/Panel";
import { Failure } from "../../design/Pending";
import styles from "./Schemas.module.css";

/** The users of a version: schemas that refer to it, and the consumer groups of its topic. */
export function Users({
  subject,
  version,
  topic,
}: {
  subject: string;
  version: SchemaVersion;
  topic: TopicDetail | undefined;
}) {
  const users = useQuery({
    queryKey: [...SCHEMAS_KEY, "users", subject, version.version],
    queryFn: ({ signal }) => readUsers(subject, version.version, signal),
  });
  const groups = Object.keys(topic?.groups ?? {}).toSorted();
  const references = version.references ?? [];
  return (
    <Panel title="Used by">
      <div className={styles.users}>
        <span className="soft">Schemas:</span>
        {users.data?.length === 0 && "none"}
        <Failure of={users} />
        {users.data?.map((user) => (
          <Link
            key={`${user.subject} ${user.version}`}
            to="/schemas/$subject"
            params={{ subject: user.subject }}
            search={{ version: user.version }}
          >
            {user.subject} version {user.version}
          </Link>
        ))}
      </div>
      {topic !== undefined && (
        <div className={styles.users}>
          <span className="soft">Consumer groups of {topic.name}:</span>
          {groups.length === 0 && (topic.groupsComplete === false ? "unknown" : "none")}
          {groups.map((group) => (
            <Link key={group} to="/groups/$group" params={{ group }}>
              {group}
            </Link>
          ))}
        </div>
      )}
      {references.length > 0 && (
        <div className={styles.users}>
          <span className="soft">References:</span>
          {references.map((reference) => (
            <Link
              key={reference.name}
              to="/schemas/$subject"
              params={{ subject: reference.subject }}
              search={{ version: reference.version }}
            >
              {reference.subject} version {reference.version}
            </Link>
          ))}
        </div>
      )}
    </Panel>
  );
}
