namespace GitOpsKafka.Tests.Support;

/// <summary>Completes the spec of an external server for tests that are not about its mode.</summary>
internal static class ManagedServer
{
    /// <param name="spec">Fields in YAML's flow style.</param>
    public static string Complete(string spec) =>
        spec.Contains("mode:", StringComparison.Ordinal) ? spec : $"mode: Manage, {spec}";
}
