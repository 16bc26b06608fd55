using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Overview;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sla;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Ui.Pages.Resources;

/// <summary>Runs the background loops that supply the pages about resources.</summary>
internal sealed class ResourceLoops(
    LiveResources resources,
    KafkaStatePoller kafka,
    ConsumerGroups groups,
    SlaHistoryCache histories,
    ProcessMonitor processes,
    LoopSupervisor supervisor
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await resources.WaitForStartupAsync(stoppingToken);
        await Task.WhenAll(
            supervisor.RunAsync("console-kafka-state", kafka.RunAsync, stoppingToken),
            supervisor.RunAsync("console-consumer-lag", groups.RunAsync, stoppingToken),
            supervisor.RunAsync("console-processes", processes.RunAsync, stoppingToken),
            histories.RunAsync(stoppingToken),
            resources.PreloadAsync(stoppingToken)
        );
    }
}
