using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>Configures the host of a process.</summary>
public static class ProcessHost
{
    /// <summary>
    /// Creates a builder that reads <c>appsettings.json</c> only once. By default, ASP.NET Core watches the working
    /// directory recursively to reload that file. In the image, that directory is <c>/</c>, so each process would use
    /// one of the node's inotify watches for every directory of the container and its volumes.
    /// </summary>
    /// <param name="environmentName">Null to read the name from the environment variables.</param>
    public static WebApplicationBuilder CreateBuilder(string? environmentName = null)
    {
        var builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions
            {
                Args = ["--hostBuilder:reloadConfigOnChange=false"],
                EnvironmentName = environmentName,
            }
        );
        LogFormatter.AddTo(builder.Logging, isTerse: false);
        return builder;
    }

    /// <summary>Binds a port. 0.0.0.0 includes IPv6, because some Kubernetes clusters have only IPv6.</summary>
    public static void Bind(
        this KestrelServerOptions kestrel,
        IPAddress address,
        int port,
        Action<ListenOptions> configure
    )
    {
        if (address.Equals(IPAddress.Any))
            kestrel.ListenAnyIP(port, configure);
        else
            kestrel.Listen(address, port, configure);
    }
}
