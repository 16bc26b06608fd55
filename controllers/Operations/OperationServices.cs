using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>Registers the services that keep the records of operations.</summary>
internal static class OperationServices
{
    public static IServiceCollection AddOperationRecords(this IServiceCollection services) =>
        services
            .AddSingleton<OperationStore>()
            .AddSingleton<OperationTracker>()
            .AddSingleton<ResourceRecords>()
            .AddLoop<OperationLoop>();

    public static IServiceCollection AddBackgroundStep<TStep>(this IServiceCollection services)
        where TStep : class, IBackgroundStep =>
        services.AddSingleton<TStep>().AddSingleton<IBackgroundStep>(provider => provider.GetRequiredService<TStep>());
}
