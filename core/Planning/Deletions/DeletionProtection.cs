namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>Reads <c>spec.deletionProtection</c>, which has the same meaning for every kind. Pure.</summary>
public static class DeletionProtection
{
    /// <summary>Returns whether the resource is protected, even if it does not match its schema.</summary>
    public static bool IsEnabled(KubeObject live) =>
        live.At("spec", "deletionProtection") is { ValueKind: JsonValueKind.True };
}
