using GitOpsKafka.Tests.Simulation.Backups;

namespace GitOpsKafka.Tests.Simulation.ExternalServices;

/// <summary>
/// The base of the tests that run the real reconciler and worker against simulated external services.
/// </summary>
public abstract class ServiceScenario
{
    private protected BackupPlatform Platform { get; } = new() { HasBackup = false };

    protected static string Manifest(ResourceKey key, string spec) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{key.Kind}}
            metadata: {name: {{key.Name}}, namespace: {{key.Namespace}} }
            spec: { {{spec}} }

            """;

    protected static string Service(ResourceKey key, string spec = "") =>
        Manifest(key, $"connection: {{url: 'https://127.0.0.1/api'}}, {ManagedServer.Complete(spec)}");

    protected Task CommitAsync(params string[] manifests) =>
        Platform.CommitAsync("services.yaml", manifests.Length == 0 ? null : string.Concat(manifests));

    protected IEnumerable<T> EventsOf<T>(ResourceKey key)
        where T : PlatformEvent => Platform.Events.OfType<T>().Where(candidate => candidate.About == key);

    /// <summary>Returns a condition as <c>REASON: MESSAGE</c>, or null if the resource does not have it.</summary>
    protected async Task<string?> ConditionAsync(ResourceKey key, string type)
    {
        var conditions = (await Platform.FindAsync(key))!.At("status", "conditions");
        var condition = conditions
            ?.Deserialize<List<Condition>>(ResourceJson.Options)!
            .Find(other => other.Type == type);
        return condition is null ? null : $"{condition.Reason}: {condition.Message}";
    }

    protected async Task AssertReasonAsync(ResourceKey key, string type, string? reason) =>
        Assert.Equal(reason, (await ConditionAsync(key, type))?.Split(':')[0]);
}
