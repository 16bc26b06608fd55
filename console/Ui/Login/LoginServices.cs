using GitOpsKafka.Ui.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace GitOpsKafka.Ui.Login;

/// <summary>Configures ASP.NET Core's handlers for the OIDC login, the session cookie and bearer tokens.</summary>
internal static class LoginServices
{
    public const string SessionScheme = CookieAuthenticationDefaults.AuthenticationScheme;
    public const string OidcScheme = OpenIdConnectDefaults.AuthenticationScheme;
    public const string BearerScheme = JwtBearerDefaults.AuthenticationScheme;

    public static void AddLogin(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptionsWithValidateOnStart<OidcOptions, OidcOptionsValidator>()
            .Bind(configuration.GetSection(OidcOptions.Section));
        // The handlers log whole messages of the provider, and exceptions that can quote a token.
        services.AddLogging(logging => logging.AddFilter("Microsoft.AspNetCore.Authentication", LogLevel.None));
        services.AddSingleton<OidcProvider>();
        services.AddSingleton<ClaimMapping>();
        services.AddSingleton<LoginEvents>();
        services.AddSingleton<BearerEvents>();
        services.AddSingleton<LoginFailures>();
        services.AddDataProtection().SetApplicationName("gitopskafka-console").DisableAutomaticKeyGeneration();
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<IOptions<ConsoleOptions>>(
                (keys, console) => keys.XmlRepository = new SessionKeyRing(console.Value.ReadSessionKey())
            );
        services.AddAuthentication().AddCookie().AddOpenIdConnect().AddJwtBearer();
        services
            .AddOptions<CookieAuthenticationOptions>(SessionScheme)
            .Configure<IOptions<ConsoleOptions>, IDataProtectionProvider>(ConfigureSession);
        services
            .AddOptions<OpenIdConnectOptions>(OidcScheme)
            .Configure<IOptions<OidcOptions>, OidcProvider>(ConfigureLogin);
        services.AddOptions<JwtBearerOptions>(BearerScheme).Configure<OidcProvider>(ConfigureBearer);
    }

    private static void ConfigureSession(
        CookieAuthenticationOptions session,
        IOptions<ConsoleOptions> console,
        IDataProtectionProvider protection
    )
    {
        // With this prefix, a browser does not let another host of the domain set the cookie.
        session.Cookie.Name = console.Value.IsHttps ? "__Host-gitopskafka-session" : "gitopskafka-session";
        Restrict(session.Cookie);
        session.SlidingExpiration = false;
        session.TicketDataFormat = new SecureDataFormat<AuthenticationTicket>(
            new CompressedTickets(),
            protection.CreateProtector("session", console.Value.PublicUrl.Authority)
        );
    }

    private static void ConfigureLogin(OpenIdConnectOptions login, IOptions<OidcOptions> oidc, OidcProvider provider)
    {
        login.SignInScheme = SessionScheme;
        login.ClientId = oidc.Value.ClientId;
        login.Backchannel = provider.Http;
        login.ConfigurationManager = provider.Metadata;
        login.TokenValidationParameters = provider.CreateValidation();
        login.EventsType = typeof(LoginEvents);
        login.ResponseType = OpenIdConnectResponseType.Code;
        login.UsePkce = true;
        // The callback is then a GET request, with which a browser sends SameSite=Lax cookies.
        login.ResponseMode = OpenIdConnectResponseMode.Query;
        login.PushedAuthorizationBehavior = PushedAuthorizationBehavior.Disable;
        login.DisableTelemetry = true;
        login.CallbackPath = LoginRoutes.Callback;
        // These routes would let another site end a session with a GET request.
        login.RemoteSignOutPath = PathString.Empty;
        login.SignedOutCallbackPath = PathString.Empty;
        login.ClaimActions.Clear();
        login.Scope.Clear();
        login.Scope.Add(OpenIdConnectScope.OpenId);
        foreach (var scope in oidc.Value.Scopes.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            login.Scope.Add(scope);
        Restrict(login.CorrelationCookie);
        Restrict(login.NonceCookie);
    }

    private static void ConfigureBearer(JwtBearerOptions bearer, OidcProvider provider)
    {
        bearer.ConfigurationManager = provider.Metadata;
        bearer.TokenValidationParameters = provider.CreateValidation();
        bearer.EventsType = typeof(BearerEvents);
        bearer.SaveToken = false;
    }

    private static void Restrict(CookieBuilder cookie)
    {
        cookie.HttpOnly = true;
        cookie.SameSite = SameSiteMode.Lax;
        // The scheme of every request is that of Console:Url.
        cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
    }
}
