using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Runs the commands against the API server of the demo, with a type that the product does not know.</summary>
public sealed class OperationsCommandTests : IDisposable
{
    private readonly CliHarness _cli = new();
    private readonly SimulatedKubernetes _api;

    public OperationsCommandTests() => _api = new SimulatedKubernetes(_cli.Time, new Random(1));

    public void Dispose() => _cli.Dispose();

    [Theory]
    [InlineData("operations -A -o json")]
    [InlineData("-n payments operations -o json")]
    [InlineData("operations -o json")]
    public async Task List_starts_with_unfinished_operations_and_includes_those_of_a_tenant(string line)
    {
        await AddAsync(OperationPhase.Succeeded);
        await AddAsync(OperationPhase.Waiting);
        await AddAsync(OperationPhase.Running);

        var items = JsonElement.Parse((await RunAsync(line)).Output).At("operations").Items();

        Assert.Equal("Running Waiting Succeeded", string.Join(' ', items.Select(item => item.Text("phase"))));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Listed_command_approves_the_operation(int sequence)
    {
        var key = await AddAsync(OperationPhase.Waiting, sequence: sequence);
        var lines = (await RunAsync("operations")).Output.Split('\n', StringSplitOptions.TrimEntries);
        var command = lines.Single(line => line.StartsWith("Approve:", StringComparison.Ordinal));

        var result = await RunAsync(command.Split("gitopskafka ")[1]);

        Assert.Equal(0, result.Code);
        Assert.StartsWith(
            "flash=Waiting until 20",
            (await _api.GetAsync(key, default))!.Annotation("gitopskafka.io/approve"),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(OperationPhase.Waiting, "is canceled")]
    [InlineData(OperationPhase.Running, "only if that is safe")]
    public async Task Cancel_names_the_commit_to_revert(OperationPhase phase, string note)
    {
        var key = await AddAsync(phase);

        var result = await RunAsync($"operations cancel streaming/{key.Name}");

        Assert.Equal(
            (0, "true"),
            (result.Code, (await _api.GetAsync(key, default))!.Annotation("gitopskafka.io/cancel"))
        );
        Assert.Contains("revert commit 4f2a91c0", result.Output, StringComparison.Ordinal);
        Assert.Contains(note, result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(OperationPhase.Waiting, "approve --attempt 1", "is at attempt 2")]
    [InlineData(OperationPhase.Withdrawn, "approve", "has the result Withdrawn")]
    [InlineData(OperationPhase.Succeeded, "cancel", "has the result Succeeded")]
    [InlineData(OperationPhase.Waiting, "cancel --namespace=payments --output=json", "was not found")]
    public async Task Decision_that_cannot_apply_writes_nothing(OperationPhase phase, string command, string error)
    {
        var key = await AddAsync(phase);

        var result = await RunAsync($"operations {command} {key.Name}");

        Assert.Equal(1, result.Code);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
        Assert.Null((await _api.GetAsync(key, default))!.At("metadata", "annotations"));
    }

    [Fact]
    public async Task Cancellation_of_a_rotation_says_that_it_completes()
    {
        var key = await AddAsync(OperationPhase.Running, "ca-rotation", "KafkaCluster/streaming/main");

        var result = await RunAsync($"operations cancel {key.Name}");

        Assert.Equal(1, result.Code);
        Assert.Contains("completes once it has started", result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("revert commit", result.Output + result.Error, StringComparison.Ordinal);
    }

    private async Task<ObjectKey> AddAsync(
        OperationPhase phase,
        string type = "flash",
        string resource = "KafkaTopic/payments/invoices",
        int sequence = 1
    )
    {
        var operation = new KafkaOperation
        {
            Spec = new()
            {
                Type = type,
                Request = $"{phase}",
                Resource = resource,
                Parent = "KafkaCluster/streaming/main",
                Cause = "commit",
                Commit = "4f2a91c0",
            },
            Sequence = sequence,
            Status = new()
            {
                Phase = phase,
                Attempt = 2,
                ApprovalReason = "it is risky",
            },
        };
        return (await _api.ApplyAsync(operation.ToObject(), new("gitopskafka"), default)).Key;
    }

    private async Task<CliResult> RunAsync(string line)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var services = _cli.CreateServices(new CliConsole(output, error)) with
        {
            Kubernetes = _ => new KubernetesAccess(_api, () => "streaming"),
        };
        var code = await CommandRunner.InvokeAsync(line.Split(' '), services, CancellationToken.None);
        return new CliResult(code, output.ToString(), error.ToString());
    }
}
