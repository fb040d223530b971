// The bar of actions on the selected thing.

export const ThingBar = () => null;
