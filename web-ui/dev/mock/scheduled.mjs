const record = (id, day, error = null) => ({
  id,
  deliver_at: `2026-11-${day}T10:00:00.000Z`,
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
    record("order-7", 18, "the record has 2,310 bytes, but topic orders accepts at most 2,000"),
    record("order-9", 19),
    record("order-12", 27),
  ],
};
