using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Runner;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Passes resources in the namespace <c>streaming</c> to a worker as if they had been committed.</summary>
internal static class Commits
{
    private static readonly Commit Commit = new(
        ResourceKey.Of("GitSource", "gitopskafka", "platform"),
        "https://git.example.com/platform.git",
        "main",
        new string('a', 40),
        "Ada <ada@example.com>",
        "Ada <ada@example.com>",
        "Change the platform",
        DateTimeOffset.UnixEpoch,
        7
    );

    /// <summary>Lets the worker apply the resource, and asserts that the outcome is <c>applied</c>.</summary>
    public static async Task CommitAsync(this IServiceProvider worker, string kind, string name, string spec)
    {
        var outcome = await worker.TryCommitAsync(kind, name, spec);
        Assert.True(outcome is Outcome.Applied, $"{outcome}");
    }

    /// <summary>Lets the worker apply the resource, and returns the outcome.</summary>
    public static Task<Outcome> TryCommitAsync(this IServiceProvider worker, string kind, string name, string spec)
    {
        var desired = Desired(kind, name, spec);
        return worker.ApplyAsync(RequestOf(desired), desired);
    }

    /// <summary>Returns the request with which a commit creates the resource.</summary>
    public static PlatformEvent.ChangeRequested RequestOf(DesiredResource desired) =>
        new(
            $"make-{desired.Key.Name}-{desired.Hash[..8]}",
            "plan-1",
            ChangeOperation.Create,
            desired.Key,
            CauseData.Of(new Cause.FromCommit(Commit)),
            [],
            [],
            desired.Manifest.Json
        );

    public static DesiredResource Desired(string kind, string name, string spec) =>
        DesiredResource.FromManifest(
            KubeObject.Of(
                ResourceKinds.Get(kind).Type,
                JsonElement.Parse(
                    $$"""{"apiVersion": "gitopskafka.io/v1alpha1", "kind": "{{kind}}", "metadata": {"name": "{{name}}", "namespace": "streaming"}, "spec": {{spec}} }"""
                )
            )
        );
}
