using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Runs the manual's command for the cutover with kubectl, against a status in a real API server.</summary>
internal sealed class CutoverStep(Kubectl kubectl)
{
    private const string StatusPath = "/apis/gitopskafka.io/v1alpha1/namespaces/streaming/kafkamirrors/legacy/status";

    private static readonly string[] Arguments = CodeBlock
        .Read("docs/guides/mirroring.md")
        .Single(block => block.Text.Contains("--for=condition=CaughtUp", StringComparison.Ordinal))
        .Text.Trim()
        .Split(' ')[1..];

    public async Task InstallAsync(string spec)
    {
        var crd = Path.Combine(Checkout.Root, "manifests/crds/gitopskafka.io_kafkamirrors.yaml");
        await kubectl.GetAsync(default, "apply", "--server-side", "--filename", crd);
        await kubectl.WaitForCrdsAsync(default);
        await kubectl.GetAsync(default, "create", "namespace", "streaming");
        var manifest = Fixtures.Commits.Desired(KafkaMirror.KindName, "legacy", spec).Manifest;
        (await kubectl.ApplyAsync(manifest.Json.GetRawText(), default)).EnsureSuccess();
    }

    public async Task<bool> PassesAsync(KafkaMirrorStatus status)
    {
        var live = JsonNode.Parse(await kubectl.GetAsync(default, "get", "--raw", StatusPath))!;
        live["status"] = JsonSerializer.SerializeToNode(status, ResourceJson.Options);
        var stored = await kubectl.RunAsync(live.ToJsonString(), default, "replace", "--raw", StatusPath, "-f", "-");
        var gaps = JsonNode.Parse(stored.EnsureSuccess().Output)!["status"]!["gaps"]!;
        Assert.Equal(status.Gaps, gaps.Deserialize<List<MirrorGap>>(ResourceJson.Options));

        var wait = await kubectl.RunAsync(CancellationToken.None, [.. Arguments, "--timeout=3s"]);
        Assert.True(wait.ExitCode == 0 || wait.Error.Contains("timed out", StringComparison.Ordinal), wait.Error);
        return wait.ExitCode == 0;
    }
}
