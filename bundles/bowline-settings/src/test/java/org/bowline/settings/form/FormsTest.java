package org.bowline.settings.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.bowline.api.RefusedException;
import org.bowline.api.settings.Setting.Scope;
import org.bowline.settings.system.TestCertificates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormsTest {
    private final Forms forms = new Forms();

    private void fill(String pid, String field, String... values) throws RefusedException {
        Form form = forms.get(pid);
        form.draft(FormValues.NONE, form.shown(FormValues.NONE), Map.of(field, List.of(values)));
    }

    @Test
    void everyFormAndFieldHasADescription() {
        assertThat(forms.all()).hasSizeGreaterThan(8);
        for (Form form : forms.all()) {
            assertThat(form.name()).as(form.pid()).isNotBlank();
            assertThat(form.help()).as(form.pid()).isNotBlank();
            assertThat(form.fields()).isNotEmpty().allSatisfy(field -> {
                assertThat(field.name()).isNotBlank();
                assertThat(field.help()).as(field.name()).isNotBlank();
            });
        }
        assertThat(forms.problems()).isEmpty();
        assertThat(forms.all())
                .filteredOn(form -> form.scope() == Scope.HOST)
                .extracting(Form::pid)
                .containsExactly("bowline.host");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bowline.ntp | servers | 2001:db8::1",
                "bowline.ntp | servers | ntp.site.example",
                "bowline.dns | servers | 192.0.2.1",
                "bowline.dns | searchDomains | site.example",
                "bowline.proxy | http | http://[2001:db8::1]:3128/",
                "bowline.proxy | exceptions | *.site.example",
                "bowline.files | names | maps/**.png",
                "bowline.files | folder | /srv/.site/",
                "bowline.files | owner | 1000:www-data",
                "bowline.tags | tags | line=4",
                "bowline.publishers | keys | 0123456789ab",
                "bowline.publishers | requireSignature | true",
                "bowline.host | name | Tor Süd"
            })
    void acceptsValidValues(String pid, String field, String value) {
        assertThatCode(() -> fill(pid, field, value)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bowline.ntp | servers | 192.0.2.1 iburst",
                "bowline.ntp | servers | -x",
                "bowline.dns | servers | dns.example",
                "bowline.dns | searchDomains | a..b",
                "bowline.proxy | http | http://ann:pw@proxy.example",
                "bowline.proxy | http | http://proxy.example/path",
                "bowline.proxy | https | ftp://proxy.example",
                "bowline.proxy | exceptions | a'b",
                "bowline.proxy | password | alone",
                "bowline.ssh-keys | keys | command=\"x\" ssh-ed25519 AAAA",
                "bowline.ssh-keys | keys | ssh-rsa AAAAC3NzaC1lZDI1NTE5AAAAIBXbwhVbQzvwQ9",
                "bowline.ssh-keys | user | ../root",
                "bowline.certificates | pem | -----BEGIN PRIVATE KEY-----",
                "bowline.files | names | ../etc",
                "bowline.files | folder | srv",
                "bowline.files | folder | /srv/..",
                "bowline.files | mode | 4755",
                "bowline.tags | tags | two words"
            })
    void refusesValuesThatAreUnsafeInSystemFiles(String pid, String field, String value) {
        assertThatThrownBy(() -> fill(pid, field, value))
                .isInstanceOf(RefusedException.class)
                .hasMessageNotContaining(value);
    }

    @Test
    void acceptsSeveralCertificatesButNoOtherText() throws Exception {
        String both = TestCertificates.fresh() + "\n\n" + TestCertificates.fresh();

        assertThatCode(() -> fill("bowline.certificates", "pem", both)).doesNotThrowAnyException();
        assertThatThrownBy(() -> fill("bowline.certificates", "pem", both + "\n-----BEGIN KEY"))
                .isInstanceOf(RefusedException.class);
    }
}
