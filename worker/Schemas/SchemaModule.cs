using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Schemas;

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
