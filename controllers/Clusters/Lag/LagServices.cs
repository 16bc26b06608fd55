using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Clusters.Lag;

/// <summary>Registers the services that export consumer lag.</summary>
internal static class LagServices
{
    public static IServiceCollection AddConsumerLag(this IServiceCollection services) =>
        services.AddLoop<LagLoop>().AddSingleton<IGaugeSource>(provider => provider.GetRequiredService<LagLoop>());
}
