using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Registers control loops, and the queue that runs them.</summary>
internal static class SchedulingServices
{
    /// <summary>Adds a loop that runs for the lifetime of the host.</summary>
    public static IServiceCollection AddLoop<TLoop>(this IServiceCollection services)
        where TLoop : ControlLoop
    {
        services.TryAddSingleton<LoopSupervisor>();
        services.TryAddSingleton<DependentIndex>();
        services.TryAddSingleton<WorkQueueMetrics>();
        services.TryAddSingleton<WorkQueue>();
        return services.AddSingleton<TLoop>().AddHostedService<LoopHostedService<TLoop>>();
    }
}
