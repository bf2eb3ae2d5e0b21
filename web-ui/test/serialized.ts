// Bytes written by the serializers of Kafka 4.3.1 and by Python's msgpack and cbor2, in hex, with their decoded values.

export const KAFKA_NUMBERS: [digits: string, number: string, format: "number" | "float"][] = [
  ["0020000000000001", "9007199254740993", "number"],
  ["fffffffffffffffe", "-2", "number"],
  ["fffffff9", "-7", "number"],
  ["0102", "258", "number"],
  ["3dcccccd", "0.1", "float"],
  ["3fb999999999999a", "0.1", "float"],
];

export const PACKED: [format: "msgpack" | "cbor", digits: string, json: string][] = [
  [
    "msgpack",
    "85a26964cf0020000000000001a13201a13193c3c0cbbff8000000000000a3726177c40200ffa46e616d65a7476461c584736b",
    '{"id":9007199254740993,"2":1,"1":[true,null,-1.5],"raw":{"base64":"AP8="},"name":"Gdańsk"}',
  ],
  ["msgpack", "8201a161fea162", '{"1":"a","-2":"b"}'],
  ["msgpack", "d40501", '{"type":5,"data":{"base64":"AQ=="}}'],
  ["msgpack", "d6ff6b2c3740", '"2026-12-23T21:04:00.000Z"'],
  [
    "cbor",
    "a56269641b0020000000000001613201613183f5f6fbbff8000000000000637261774200ff646e616d6567476461c584736b",
    '{"id":9007199254740993,"2":1,"1":[true,null,-1.5],"raw":{"base64":"AP8="},"name":"Gdańsk"}',
  ],
  ["cbor", "a1016161", '{"1":"a"}'],
  ["cbor", "d912676178", '{"tag":4711,"value":"x"}'],
  ["cbor", "c249400000000000000000", "1180591620717411303424"],
  ["cbor", "c074323032362d31322d32335432313a30343a30305a", '"2026-12-23T21:04:00.000Z"'],
];

const OFFSET_KEY = "0001000762696c6c696e6700066f726465727300000007";
const OFFSET_KEY_JSON = '{"type":1,"data":{"group":"billing","topic":"orders","partition":7}}';
const GROUP_KEY_JSON = '{"type":2,"data":{"group":"billing"}}';
const MEMBER_JSON =
  '{"memberId":"m-1","groupInstanceId":null,"clientId":"c","clientHost":"/10.0.0.1","rebalanceTimeout":300000,"sessionTimeout":45000,"subscription":"AAE=","assignment":"Ag=="}';
const GROUP_JSON = `{"protocolType":"consumer","generation":3,"protocol":"range","leader":"m-1","currentStateTimestamp":1795000000000,"members":[${MEMBER_JSON}]}`;
const member = (type: number, version0: string) =>
  `{"key":{"type":${type},"data":{"groupId":"g","memberId":"m"}},"value":{"version":0,"data":${version0}}}`;

/**
 * With the line that Kafka's formatter prints or, for the types that it does not print, the JSON of Kafka's own
 * converter.
 */
export const GROUP_RECORDS: [name: string, key: string, value: string | null, json: string][] = [
  [
    "offset, version 1",
    OFFSET_KEY,
    "0001002000000000000100016d000001a1ee565e00000001a1ee5661e8",
    `{"key":${OFFSET_KEY_JSON},"value":{"version":1,"data":{"offset":9007199254740993,"metadata":"m","commitTimestamp":1795000000000,"expireTimestamp":1795000001000}}}`,
  ],
  [
    "offset, version 3",
    OFFSET_KEY,
    "000300200000000000010000000400016d000001a1ee565e00",
    `{"key":${OFFSET_KEY_JSON},"value":{"version":3,"data":{"offset":9007199254740993,"leaderEpoch":4,"metadata":"m","commitTimestamp":1795000000000}}}`,
  ],
  [
    "offset, version 4",
    OFFSET_KEY,
    "0004002000000000000100000004026d000001a1ee565e00010010000102030405060708090a0b0c0d0e0f",
    `{"key":${OFFSET_KEY_JSON},"value":{"version":4,"data":{"offset":9007199254740993,"leaderEpoch":4,"metadata":"m","commitTimestamp":1795000000000,"topicId":"AAECAwQFBgcICQoLDA0ODw"}}}`,
  ],
  ["offset, forgotten", OFFSET_KEY, null, `{"key":${OFFSET_KEY_JSON},"value":null}`],
  [
    "classic group, version 3",
    "0002000762696c6c696e67",
    "00030008636f6e73756d657200000003000572616e676500036d2d31000001a1ee565e000000000100036d2d31ffff00016300092f31302e302e302e31000493e00000afc80000000200010000000102",
    `{"key":${GROUP_KEY_JSON},"value":{"version":3,"data":${GROUP_JSON}}}`,
  ],
  [
    "classic group, version 4",
    "0002000762696c6c696e67",
    "000409636f6e73756d6572000000030672616e6765046d2d31000001a1ee565e0002046d2d310002630a2f31302e302e302e31000493e00000afc803000102020000",
    `{"key":${GROUP_KEY_JSON},"value":{"version":4,"data":${GROUP_JSON}}}`,
  ],
  [
    "consumer group",
    "0003000167",
    "000000000005010008000000000000004d",
    '{"key":{"type":3,"data":{"groupId":"g"}},"value":{"version":0,"data":{"epoch":5,"metadataHash":77}}}',
  ],
  [
    "member",
    "000500016700016d",
    "00000002720263026802076f726465727300000003e808756e69666f726d010010010000afc8020672616e676502010000",
    member(
      5,
      '{"instanceId":null,"rackId":"r","clientId":"c","clientHost":"h","subscribedTopicNames":["orders"],"subscribedTopicRegex":null,"rebalanceTimeoutMs":1000,"serverAssignor":"uniform","classicMemberMetadata":{"sessionTimeoutMs":45000,"supportedProtocols":[{"name":"range","metadata":"AQ=="}]}}',
    ),
  ],
  [
    "member of a group of the new protocol",
    "000500016700016d",
    "000000000f676174657761792d3130303040350b2f3132372e302e302e31020a637573746f6d65727301000075300001000100",
    member(
      5,
      '{"instanceId":null,"rackId":null,"clientId":"gateway-1000@5","clientHost":"/127.0.0.1","subscribedTopicNames":["customers"],"subscribedTopicRegex":"","rebalanceTimeoutMs":30000,"serverAssignor":null,"classicMemberMetadata":null}',
    ),
  ],
  [
    "target epoch",
    "0006000167",
    "000000000005010008000001a1ee565e00",
    '{"key":{"type":6,"data":{"groupId":"g"}},"value":{"version":0,"data":{"assignmentEpoch":5,"assignmentTimestamp":1795000000000}}}',
  ],
  [
    "target",
    "000700016700016d",
    "000002000102030405060708090a0b0c0d0e0f02000000010000",
    member(7, '{"topicPartitions":[{"topicId":"AAECAwQFBgcICQoLDA0ODw","partitions":[1]}]}'),
  ],
  [
    "assignment",
    "000800016700016d",
    "000000000005000000040002000102030405060708090a0b0c0d0e0f0300000000000000020100090300000005000000050100",
    member(
      8,
      '{"memberEpoch":5,"previousMemberEpoch":4,"state":0,"assignedPartitions":[{"topicId":"AAECAwQFBgcICQoLDA0ODw","partitions":[0,2],"assignmentEpochs":[5,5]}],"partitionsPendingRevocation":[]}',
    ),
  ],
  [
    "regular expression",
    "001000016700036f2e2a",
    "000002076f7264657273000000000000000c000001a1ee565e0000",
    '{"key":{"type":16,"data":{"groupId":"g","regularExpression":"o.*"}},"value":{"version":0,"data":{"topics":["orders"],"version":12,"timestamp":1795000000000}}}',
  ],
];
