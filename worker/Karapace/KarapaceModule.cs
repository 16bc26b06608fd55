using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;

namespace GitOpsKafka.Worker.Karapace;

/// <summary>Registers the services that reconcile SchemaRegistries and RestProxies.</summary>
internal static class KarapaceModule
{
    public static IServiceCollection AddKarapaceModule(this IServiceCollection services) =>
        services
            .AddKindController<KarapaceController<SchemaRegistry>>()
            .AddKindController<KarapaceController<RestProxy>>()
            .AddLoop<KarapaceStatusLoop>();
}
