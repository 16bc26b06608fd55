using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Schemas;

/// <summary>Registers the services that reconcile Schemas.</summary>
internal static class SchemaModule
{
    public static IServiceCollection AddSchemaModule(this IServiceCollection services) =>
        services
            .AddKindController<SchemaController>()
            .AddSingleton<SubjectLevelGuard>()
            .AddSingleton<IClientReader, SubjectClientReader>()
            .AddSingleton<SchemaIdTracker>()
            .AddLoop<SchemaMonitor>();
}
