namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>A mistake in a manifest, for which the reconciler must reject the commit.</summary>
internal enum Defect
{
    None,
    SyntaxError,
    SchemaError,
    RuleViolation,
}
