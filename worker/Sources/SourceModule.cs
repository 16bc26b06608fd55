using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Worker.Sources;

/// <summary>Registers the services that reconcile GitSources.</summary>
internal static class SourceModule
{
    public static IServiceCollection AddSourceModule(this IServiceCollection services) =>
        services.AddKindController<ConnectionController<GitSource>>();
}
