"""Turn selectors into a project: the selected obligations, and the theorems that they depend on."""
