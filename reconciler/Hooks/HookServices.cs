using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>Registers the services of the Git webhook.</summary>
public static class HookServices
{
    /// <param name="configuration">The configuration section <see cref="HookOptions.Section"/>.</param>
    public static IServiceCollection AddHooks(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptionsWithValidateOnStart<HookOptions, HookOptionsValidator>().Bind(configuration);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<WakeUpSignal>();
        services.TryAddSingleton<TrackedSources>();
        services.TryAddSingleton<HookReceiver>();
        return services;
    }
}
