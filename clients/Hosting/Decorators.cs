namespace GitOpsKafka.Clients.Hosting;

/// <summary>Wraps services that are already registered.</summary>
public static class Decorators
{
    /// <summary>
    /// Replaces the last registration of a singleton with a decorator. The container still creates and disposes the
    /// inner service. Does nothing if the service is not registered.
    /// </summary>
    /// <typeparam name="TDependency">The service that the decorator needs.</typeparam>
    public static IServiceCollection Decorate<TService, TDependency>(
        this IServiceCollection services,
        Func<TService, TDependency, TService> decorate
    )
        where TService : class
        where TDependency : notnull
    {
        if (
            services.LastOrDefault(service => service.ServiceType == typeof(TService) && !service.IsKeyedService)
            is not { } inner
        )
            return services;
        var key = new object();
        if (inner.ImplementationInstance is TService instance)
            services.AddKeyedSingleton(key, instance);
        else if (inner.ImplementationFactory is { } create)
            services.AddKeyedSingleton(key, (provider, _) => (TService)create(provider));
        else
            services.AddKeyedSingleton(typeof(TService), key, inner.ImplementationType!);
        services[services.IndexOf(inner)] = ServiceDescriptor.Singleton(provider =>
            decorate(provider.GetRequiredKeyedService<TService>(key), provider.GetRequiredService<TDependency>())
        );
        return services;
    }
}
