using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>Registers the records of operations, and the types that modules add.</summary>
internal static class OperationServices
{
    public static IServiceCollection AddOperationRecords(this IServiceCollection services) =>
        services
            .AddSingleton<OperationStore>()
            .AddSingleton<OperationTracker>()
            .AddSingleton<ResourceRecords>()
            .AddLoop<OperationLoop>();

    /// <summary>Adds one type of operation.</summary>
    public static IServiceCollection AddOperation<THandler>(this IServiceCollection services)
        where THandler : OperationHandler =>
        services
            .AddSingleton<THandler>()
            .AddSingleton<OperationHandler>(provider => provider.GetRequiredService<THandler>());
}
