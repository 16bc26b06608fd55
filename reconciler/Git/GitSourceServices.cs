using GitOpsKafka.Reconciler.Git.History;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>Registers the Git source.</summary>
public static class GitSourceServices
{
    /// <summary>Registers an <see cref="IDesiredSource"/> that tracks the configured repository.</summary>
    /// <param name="configuration">The configuration section <see cref="GitSourceOptions.Section"/>.</param>
    public static IServiceCollection AddGitSource(
        this IServiceCollection services,
        IConfiguration configuration,
        Func<IServiceProvider, ManifestReading> reading
    )
    {
        services.AddOptionsWithValidateOnStart<GitSourceOptions, GitSourceOptionsValidator>().Bind(configuration);
        services.AddSingleton<IValidateOptions<GitSourceOptions>, GitSourceConsistencyValidator>();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<RevisionSequence>();
        services.AddSingleton(reading);
        services.AddSingleton<GitDesiredSource>();
        services.AddSingleton<IDesiredSource>(provider => provider.GetRequiredService<GitDesiredSource>());
        return services;
    }

    /// <summary>Registers an <see cref="EmptySource"/>, and the Git options that GitSource resources share.</summary>
    /// <param name="configuration">The configuration section <see cref="GitSourceOptions.Section"/>.</param>
    public static IServiceCollection AddEmptySource(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptionsWithValidateOnStart<GitSourceOptions, SharedGitOptionsValidator>().Bind(configuration);
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<RevisionSequence>();
        services.AddSingleton<IDesiredSource, EmptySource>();
        return services;
    }
}
