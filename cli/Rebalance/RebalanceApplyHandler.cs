using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// Runs <c>rebalance apply</c>: sets the <see cref="MetadataKeys.Rebalance"/> annotation, and prints the progress until
/// a worker has completed the rebalance.
/// </summary>
internal sealed class RebalanceApplyHandler(CliServices services, IKubernetesApi api)
{
    private static readonly ApplyOptions Options = new(MetadataKeys.CliManager);

    /// <param name="live">
    /// The live KafkaCluster. If it already has the same request, this method only waits for it.
    /// </param>
    /// <exception cref="CommandException">The rebalance is not possible, or a different one is pending.</exception>
    public async Task<int> RunAsync(
        KubeObject live,
        BalanceRequest request,
        bool isConfirmed,
        CancellationToken cancellationToken
    )
    {
        RebalanceOptions.CheckBrokers(request, [.. ResourceJson.Read<KafkaCluster>(live.Json).BrokerIds()]);
        var cancelCommand =
            $"kubectl annotate kafkacluster {live.Key.Name} -n {live.Key.Namespace} {MetadataKeys.Rebalance}-";
        var pending = live.Annotation(MetadataKeys.Rebalance) ?? "";
        if (pending != request.ToString())
        {
            if (pending.Length > 0)
                throw new CommandException(
                    $"another rebalance ({pending}) is already requested; "
                        + $"wait for it to finish, or cancel it with: {cancelCommand}"
                );
            if (!isConfirmed && !await ConfirmAsync(cancellationToken))
                return ExitCode.Findings;
            var annotations = new JsonObject { [MetadataKeys.Rebalance] = request.ToString() };
            live = await api.ApplyAsync(
                live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations }),
                Options,
                cancellationToken
            );
        }

        try
        {
            await new RebalanceWatcher(services, api).WaitAsync(live, cancellationToken);
            return ExitCode.Success;
        }
        catch (OperationCanceledException)
        {
            services.Console.Note(
                "stopped watching, but the rebalance continues; check it with 'gitopskafka rebalance "
                    + $"status', or cancel it with: {cancelCommand}"
            );
            throw;
        }
    }

    private async Task<bool> ConfirmAsync(CancellationToken cancellationToken)
    {
        services.Console.Note("Run 'gitopskafka rebalance plan' to preview the moves. Start the rebalance? [y/N]");
        using var reader = new StreamReader(services.OpenInput());
        return await reader.ReadLineAsync(cancellationToken) is "y" or "Y" or "yes";
    }
}
