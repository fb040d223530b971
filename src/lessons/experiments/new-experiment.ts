// The template for “Make your own experiment”. It has no conclusion, because the learner is about to change it.

export const newExperiment = {
  format: 'loom-experiment/1',
  id: 'new',
  title: 'Your own experiment',
  question: 'Every link gets slower. How long does a write take?',
  cluster: { stores: 3, config: { 'network.latency': '{{$link}}' } },
  vary: { $link: { values: [20, 50, 100], label: 'Latency of a link', unit: 'ms' } },
  seeds: 20,
  script: [
    { until: "leader('r1') != null" },
    { do: 'put ann 0', until: 'op(1).ended && quiet()' },
    { do: 'put ann 1', until: 'op(2).ok == true', late: 'measure' },
  ],
  measure: { time: { value: 'now - op(2).started', label: 'Time for one write', unit: 'ms' } },
};
