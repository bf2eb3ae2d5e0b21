export interface Field {
  /** `items[].price`; `{}` stands for the values of a map. Empty for the whole. */
  path: string;
  type: string;
  /** Whether it may be missing: a default, or "required". */
  presence: string;
  doc?: string;
}
