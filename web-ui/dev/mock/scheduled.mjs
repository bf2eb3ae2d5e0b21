const record = (id, inMinutes, error = null) => ({
  id,
  deliver_at: new Date(Date.now() + inMinutes * 60_000).toISOString(),
  state: error === null ? "pending" : "failed",
  error,
  key: id,
  value: { remind: id },
});

/** The pending records of every topic. */
export const scheduled = {
  pending: 1_204,
  overdue: 1,
  failed: 1,
  problem: null,
  records: [
    record("order-7", -90, "the record has 2,310 bytes, but topic orders accepts at most 2,000"),
    record("order-9", -2),
    record("order-12", 180),
  ],
};
