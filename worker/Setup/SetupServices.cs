namespace GitOpsKafka.Worker.Setup;

/// <summary>Registers the services that complete an installation.</summary>
internal static class SetupServices
{
    public static IServiceCollection AddSetup(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptions<SetupOptions>()
            .Bind(configuration.GetSection(SetupOptions.Section))
            .ValidateDataAnnotations()
            .ValidateOnStart();
        return services.AddSingleton<InstallationSetup>().AddHostedService<SetupLoop>();
    }
}
