using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Approves the changes that the statuses of topics wait for.</summary>
public sealed class ApproveCommandTests : IDisposable
{
    private readonly CliHarness _cli = new();
    private readonly SimulatedKubernetes _api;

    public ApproveCommandTests() => _api = new SimulatedKubernetes(_cli.Time, new Random(1));

    public void Dispose() => _cli.Dispose();

    [Theory]
    [InlineData("kafkatopic/carts", "delete", "delete")]
    [InlineData("kafkatopic/streaming/carts --now", "delete", "delete now")]
    [InlineData("kafkatopic/carts --now", "retention.ms=3600000", "retention.ms=3600000")]
    public async Task Approval_names_the_waiting_result_and_ends_after_a_day(string line, string waiting, string result)
    {
        await AddAsync("carts", waiting, "3c955758aa");

        Assert.Equal(0, (await RunAsync(line)).Code);

        var approval = await FindApprovalAsync("carts");
        Assert.Equal(result, approval!.Result);
        Assert.Equal(24, (approval.End - _cli.Time.GetUtcNow()).TotalHours, precision: 2);
    }

    [Fact]
    public async Task Commit_approves_only_its_own_changes()
    {
        await AddAsync("carts", "delete", "3c955758aa");
        await AddAsync("refunds", "retention.ms=3600000", "3c955758aa");
        await AddAsync("ledger", "delete", "f0bd63bd11");

        var result = await RunAsync("--commit 3c955758 -o json");

        Assert.Equal(2, JsonElement.Parse(result.Output).At("approved").Items().Count());
        Assert.Equal("retention.ms=3600000", (await FindApprovalAsync("refunds"))?.Result);
        Assert.Null(await FindApprovalAsync("ledger"));
    }

    [Theory]
    [InlineData("kafkatopic/carts", 1, "waits for no approval")]
    [InlineData("kafkatopic/missing", 1, "not found")]
    [InlineData("--commit 3c955758", 1, "no change of commit")]
    [InlineData("--commit 3c", 2, "at least 7 digits")]
    [InlineData("kafkatopic/carts --commit 3c955758", 2, "specify either")]
    public async Task Nothing_is_approved_in_advance(string line, int code, string message)
    {
        await AddAsync("carts", waiting: null, commit: null);

        var result = await RunAsync(line);

        Assert.Equal(code, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.Null(await FindApprovalAsync("carts"));
    }

    [Theory]
    [InlineData("kafkatopic/carts")]
    [InlineData("--commit 3c955758")]
    public async Task Canceled_deletion_is_approved_only_with_now(string line)
    {
        await AddAsync("carts", "delete", "3c955758aa", isCanceled: true);

        var result = await RunAsync(line);

        Assert.Equal(1, result.Code);
        Assert.Contains("was canceled; to resume it, add --now", result.Error, StringComparison.Ordinal);
        Assert.Null(await FindApprovalAsync("carts"));
        Assert.Equal(0, (await RunAsync($"{line} --now")).Code);
        Assert.Equal("delete now", (await FindApprovalAsync("carts"))?.Result);
    }

    private async Task AddAsync(string name, string? waiting, string? commit, bool isCanceled = false)
    {
        var manifest = JsonNode.Parse(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
             "metadata": {"name": "{{name}}", "namespace": "streaming"}, "spec": {"clusterRef": {"name": "main"} } }
            """
        )!;
        var live = await _api.ApplyAsync(KubeObject.Of(ResourceKinds.Topics, manifest.AsObject()), new("git"), default);
        if (waiting is null)
            return;
        var status = new JsonObject
        {
            ["approval"] = new JsonObject { ["result"] = waiting, ["commit"] = commit },
        };
        if (isCanceled)
            status["removal"] = new JsonObject { ["delayed"] = true, ["hold"] = "Canceled" };
        await _api.ApplyStatusAsync(live.ToApplyPatch("status", status), new(MetadataKeys.BlockManager), default);
    }

    private async Task<Approval?> FindApprovalAsync(string name)
    {
        var live = await _api.GetAsync(new ObjectKey(ResourceKinds.Topics, "streaming", name), default);
        return Approval.Parse(live!.Annotation(MetadataKeys.Approve));
    }

    private async Task<CliResult> RunAsync(string line)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var services = _cli.CreateServices(new CliConsole(output, error)) with
        {
            Kubernetes = _ => new KubernetesAccess(_api, () => "streaming"),
        };
        var code = await CommandRunner.InvokeAsync($"operations approve {line}".Split(' '), services, default);
        return new CliResult(code, output.ToString(), error.ToString());
    }
}
