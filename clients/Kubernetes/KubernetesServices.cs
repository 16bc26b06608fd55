using GitOpsKafka.Clients.Kubernetes.Applying;
using GitOpsKafka.Clients.Kubernetes.Watching;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Registers the Kubernetes client and the watch caches.</summary>
public static class KubernetesServices
{
    /// <summary>
    /// Adds the API client and the caches, without starting the caches. The kubeconfig is read when one of them is
    /// first resolved.
    /// </summary>
    public static IServiceCollection AddKubernetes(
        this IServiceCollection services,
        Action<KubernetesApiOptions>? configure = null
    )
    {
        services
            .AddOptions<KubernetesApiOptions>()
            .Configure(options => configure?.Invoke(options))
            .ValidateDataAnnotations()
            .ValidateOnStart();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(provider => new KubernetesHttpApi(
            provider.GetRequiredService<IOptions<KubernetesApiOptions>>(),
            provider.GetRequiredService<TimeProvider>(),
            new Random()
        ));
        services.TryAddSingleton<IKubernetesApi>(provider => provider.GetRequiredService<KubernetesHttpApi>());
        services.TryAddSingleton(provider => CreateCaches(provider, WatchScope.All));
        return services;
    }

    /// <summary>Runs the caches as a hosted service.</summary>
    public static IServiceCollection AddKubernetesWatches(this IServiceCollection services) =>
        services.AddHostedService<WatchLoop>();

    /// <summary>Reports rejected status writes. Call it after the API client is registered.</summary>
    /// <param name="role">The kind of process that the Kubernetes events name, such as <c>worker</c>.</param>
    public static IServiceCollection AddStatusRejectionReports(this IServiceCollection services, string role) =>
        services
            .AddSingleton(new KubernetesEventAuthor(role, Environment.MachineName))
            .AddSingleton<StatusRejectionReporter>()
            .Decorate<IKubernetesApi, StatusRejectionReporter>((inner, reporter) => reporter.Observe(inner));

    /// <summary>Creates the caches for the namespaces that the process is configured to watch.</summary>
    /// <param name="scopesOf">Returns the scopes for the comma-separated namespaces; null means all.</param>
    public static WatchCaches CreateCaches(
        IServiceProvider provider,
        Func<string?, IEnumerable<WatchScope>> scopesOf
    ) =>
        new(
            scopesOf(provider.GetRequiredService<IOptions<KubernetesApiOptions>>().Value.Namespace),
            provider.GetRequiredService<IKubernetesApi>(),
            provider.GetRequiredService<TimeProvider>(),
            new Random(),
            provider.GetRequiredService<ILoggerFactory>()
        );
}
