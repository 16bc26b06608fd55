using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Karapace;

/// <summary>Registers the services that reconcile SchemaRegistries and RestProxies.</summary>
internal static class KarapaceModule
{
    public static IServiceCollection AddKarapaceModule(this IServiceCollection services) =>
        services
            .AddKindController<KarapaceController<SchemaRegistry>>()
            .AddKindController<KarapaceController<RestProxy>>()
            .AddLoop<KarapaceStatusLoop>();
}
