package io.acko.adapters.webhook.certificate;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/** The DNS names and IP addresses that the serving certificate must cover. */
public record SubjectAltNames(Set<String> names) {
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

  public SubjectAltNames {
    names = Set.copyOf(names);
  }

  /** Returns the DNS names of a Service. The API server uses {@code NAME.NAMESPACE.svc}. */
  public static SubjectAltNames ofService(String name, String namespace) {
    String whole = name + "." + namespace + ".svc";
    return new SubjectAltNames(
        Set.of(whole, whole + ".cluster.local", name + "." + namespace, name));
  }

  public SubjectAltNames and(String host) {
    Set<String> more = new TreeSet<>(names);
    more.add(host);
    return new SubjectAltNames(more);
  }

  GeneralNames alternatives() {
    return new GeneralNames(
        names.stream().sorted().map(SubjectAltNames::alternative).toArray(GeneralName[]::new));
  }

  /** Returns whether the certificate covers at least these names. */
  boolean areIn(X509Certificate certificate) {
    try {
      Collection<List<?>> found = certificate.getSubjectAlternativeNames();
      return found != null
          && found.stream()
              .map(entry -> String.valueOf(entry.get(1)))
              .collect(java.util.stream.Collectors.toSet())
              .containsAll(names);
    } catch (CertificateParsingException unreadable) {
      return false;
    }
  }

  private static GeneralName alternative(String name) {
    return new GeneralName(
        ADDRESS.matcher(name).matches() ? GeneralName.iPAddress : GeneralName.dNSName, name);
  }
}
