/** How long a replaced secret stays in use, in milliseconds. */
export const OVERLAPS = [
  { value: "86400000", name: "For 24 hours" },
  { value: "3600000", name: "For one hour" },
  { value: "0", name: "Revoke it now" },
];
