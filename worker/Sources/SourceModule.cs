using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Sources;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Sources;

/// <summary>Registers the services that reconcile GitSources.</summary>
internal static class SourceModule
{
    public static IServiceCollection AddSourceModule(this IServiceCollection services) =>
        services.AddKindController<ConnectionController<GitSource>>();
}
