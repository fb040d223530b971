// The names under which PD's rules can be switched off.

/** Which rule of this chapter a mutation breaks. */
export const PD_MUTATIONS: Readonly<Record<string, string>> = {
  'mut:M18': 'pd/heartbeat-fresh',
};

/** The guards of a PD with several members. A lone PD needs none of them. */
export const PD_GROUP_RULES = [
  'pd/leader-lease',
  'pd/wait-out-lease',
  'pd/delete-by-revision',
  'pd/tso-above-saved-bound',
  'pd/tso-stays-cleared',
] as const;

/** The rules of this chapter that can be broken by their own names. */
export const PD_RULES: readonly string[] = [
  ...new Set(Object.values(PD_MUTATIONS)),
  ...PD_GROUP_RULES,
];
